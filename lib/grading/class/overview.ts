import type { Report } from '../grade/report.ts'
import type { ClassManifest, ClassRecord } from './records.ts'
import { isInShard } from './shard.ts'
import { type SkippedFile, skipReasons } from './skipped.ts'

/** A class at a glance: who is how far, what goes wrong how often, and where people are stuck. */
export type ClassOverview = {
  tasks: { task: string; title: string }[]
  learners: { learner: string; standings: Standing[] }[]
  mistakes: { task: string; slug: string; title: string; learners: string[] }[]
  /** By the task and what it fails by: the first check that does, or how the program ended. */
  stuck: { task: string; at: string; learners: string[] }[]
  skipped: SkippedFile[]
}

/** How a learner stands with a task. */
export type Standing =
  | { kind: 'graded'; task: string; report: Report }
  | { kind: 'missing' | 'refused' | 'broke'; task: string; why: string }

/** `records` are sorted by learner, then task. */
export function summarizeClass(
  records: ClassRecord[],
  manifest: ClassManifest,
  endedBy: (report: Report) => string,
): ClassOverview {
  const tasks = new Map(records.map(({ task, title }) => [task, { task, title }]))
  const learners = new Map<string, Standing[]>()
  const mistakes = new Map<string, ClassOverview['mistakes'][number]>()
  const stuck = new Map<string, ClassOverview['stuck'][number]>()
  for (const { learner, task, outcome } of records) {
    const standing: Standing =
      outcome.kind === 'graded' ? { kind: 'graded', task, report: outcome.report } : { ...outcome, task }
    learners.set(learner, [...(learners.get(learner) ?? []), standing])
    if (standing.kind !== 'graded' || standing.report.verdict === 'passed') continue
    for (const { slug, title } of standing.report.mistakes)
      add(mistakes, `${task} ${slug}`, { task, slug, title }, learner)
    const failed = standing.report.checks.find((check) => check.required && check.status === 'failed')
    const at = failed?.name ?? endedBy(standing.report)
    add(stuck, `${task} ${at}`, { task, at }, learner)
  }
  return {
    tasks: [...tasks.values()].sort((one, two) => byTask(one.task, two.task)),
    learners: [...learners].map(([learner, standings]) => ({ learner, standings })),
    mistakes: mostFirst(mistakes),
    stuck: mostFirst(stuck),
    skipped: listSkipped(records, manifest),
  }
}

function listSkipped(records: ClassRecord[], { files, shard }: ClassManifest): SkippedFile[] {
  const used = new Set(records.flatMap(({ inputs = [] }) => inputs))
  return files
    .filter(({ path, learner }) => !used.has(path) && (learner === undefined || isInShard(shard, learner)))
    .sort((a, b) => skipReasons.indexOf(a.reason) - skipReasons.indexOf(b.reason))
}

function byTask(one: string, two: string): number {
  return one.localeCompare(two, 'en', { numeric: true })
}

function add<Group extends { learners: string[] }>(
  groups: Map<string, Group>,
  key: string,
  group: Omit<Group, 'learners'>,
  learner: string,
): void {
  const known = groups.get(key) ?? ({ ...group, learners: [] as string[] } as Group)
  known.learners.push(learner)
  groups.set(key, known)
}

function mostFirst<Group extends { task: string; learners: string[] }>(groups: Map<string, Group>): Group[] {
  return [...groups.values()].sort(
    (one, two) => two.learners.length - one.learners.length || byTask(one.task, two.task),
  )
}
