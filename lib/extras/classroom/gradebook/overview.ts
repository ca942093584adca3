import { compareNaturally } from '../../../common/collections.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import type { Report } from '../../../report/report.ts'
import type { ShippedMatch } from '../copies/shipped-match.ts'
import type { ClassManifest, ClassOutcome, ClassRecord } from '../records/records.ts'
import type { Shard } from '../records/shard.ts'
import { type SkippedFile, skipReasons } from '../records/skipped.ts'

/** Each learner's results, the most common mistakes, and where learners are stuck. */
export type ClassOverview = {
  tasks: { task: string; title: string }[]
  learners: { learner: string; standings: Standing[] }[]
  mistakes: { task: string; slug: string; title: string; fix: string; learners: string[] }[]
  /** Failing learners, grouped by task and by the first failed check, or else the verdict. */
  stuck: { task: string; firstFailure: string; learners: string[] }[]
  /** Learners whose program closely matches a shipped one, grouped by task and by that program. */
  matches: { task: string; file: string; isShort: boolean; learners: string[] }[]
  /** The learners who have a grade that counts and came from the practice seed. */
  practiceSeedLearners: string[]
  typedGrades: TypedGrade[]
  skipped: SkippedFile[]
  isolation: ClassManifest['isolation']
  /** Set if the overview covers only part of the class. */
  shard: Shard | undefined
}

/** A grade that the teacher set by hand. `later` is the best attempt since then, if it earns other points. */
export type TypedGrade = {
  learner: string
  task: string
  value: string
  later: { source: string; points: number } | undefined
}

/** A learner's result on one task. records.ts defines the kinds. */
export type Standing =
  | { kind: 'graded'; task: string; report: ReportSummary }
  | (Exclude<ClassOutcome, { kind: 'graded' }> & { task: string })

type ReportSummary = Pick<Report, 'verdict' | 'stars'> & {
  mistakes: Pick<Report['mistakes'][number], 'slug' | 'title' | 'fix'>[]
  /** The name of the first required check that failed. Checks on traffic come last. */
  failedCheck: string | undefined
}

/** The part of a record that the overview needs. It's small enough to keep for every learner and task. */
export type RecordSummary = Omit<ClassRecord, 'outcome'> & {
  outcome:
    | { kind: 'graded'; report: ReportSummary; match?: ShippedMatch | undefined }
    | Exclude<ClassOutcome, { kind: 'graded' }>
}

export function summarizeRecord(record: ClassRecord): RecordSummary {
  const { outcome } = record
  if (outcome.kind !== 'graded') return { ...record, outcome }
  const { verdict, stars, checks, mistakes } = outcome.report
  const failures = checks.filter((check) => check.required && check.status === 'failed')
  const failed = failures.find(({ traffic }) => !traffic) ?? failures[0]
  const report = {
    verdict,
    stars,
    mistakes: mistakes.map(({ slug, title, fix }) => ({ slug, title, fix })),
    failedCheck: failed?.name,
  }
  return { ...record, outcome: { kind: 'graded', report, match: outcome.match } }
}

export function toStanding(record: ClassRecord): Standing {
  return { ...summarizeRecord(record).outcome, task: record.task }
}

/** Each learner's `records` are sorted by task. The overview lists learners in natural order: s2 before s10. */
export function summarizeClass(
  records: RecordSummary[],
  manifest: ClassManifest,
  typedGrades: TypedGrade[],
  describeVerdict: (report: ReportSummary) => string,
): ClassOverview {
  const tasks = new Map(records.map(({ task, title }) => [task, { task, title }]))
  const learners = new Map<string, Standing[]>()
  const mistakes = new Map<string, ClassOverview['mistakes'][number]>()
  const stuck = new Map<string, ClassOverview['stuck'][number]>()
  const sorted = records.toSorted((a, b) => compareNaturally(a.learner, b.learner))
  for (const { learner, task, outcome } of sorted) {
    const standing: Standing =
      outcome.kind === 'graded' ? { kind: 'graded', task, report: outcome.report } : { ...outcome, task }
    learners.set(learner, [...(learners.get(learner) ?? []), standing])
    if (standing.kind !== 'graded' || ['passed', 'inconclusive'].includes(standing.report.verdict)) continue
    for (const { slug, title, fix } of standing.report.mistakes)
      addToGroup(mistakes, `${task} ${slug}`, { task, slug, title, fix }, learner)
    const firstFailure = standing.report.failedCheck ?? describeVerdict(standing.report)
    addToGroup(stuck, `${task} ${firstFailure}`, { task, firstFailure }, learner)
  }
  const practiced = sorted.filter(({ seed, outcome }) => seed === defaultSeed && outcome.kind === 'graded')
  return {
    tasks: [...tasks.values()].sort((a, b) => compareNaturally(a.task, b.task)),
    learners: [...learners].map(([learner, standings]) => ({ learner, standings })),
    mistakes: sortBySize(mistakes),
    stuck: sortBySize(stuck),
    matches: groupMatches(sorted),
    practiceSeedLearners: [...new Set(practiced.map(({ learner }) => learner))],
    typedGrades,
    skipped: listSkipped(records, manifest),
    isolation: records.some(({ isolation }) => isolation === 'processes') ? 'processes' : manifest.isolation,
    shard: manifest.shard,
  }
}

/** Short programs come last, because matching one says the least. */
function groupMatches(records: RecordSummary[]): ClassOverview['matches'] {
  const groups = new Map<string, ClassOverview['matches'][number]>()
  for (const { learner, task, outcome } of records) {
    if (outcome.kind !== 'graded' || outcome.match === undefined) continue
    const { file, isShort } = outcome.match
    // The key has every field, so that a forged match can't relabel other learners' group.
    addToGroup(groups, `${task} ${file} ${isShort}`, { task, file, isShort }, learner)
  }
  return sortBySize(groups).sort((a, b) => Number(a.isShort) - Number(b.isShort))
}

function listSkipped(records: RecordSummary[], { files }: ClassManifest): SkippedFile[] {
  const used = new Set(records.flatMap(({ inputs = [] }) => inputs))
  return files
    .filter(({ path }) => !used.has(path))
    .sort((a, b) => skipReasons.indexOf(a.reason) - skipReasons.indexOf(b.reason) || compareOwners(a, b))
}

/** Makes the order of files independent of how the class was sharded. */
function compareOwners({ learner: a = '' }: SkippedFile, { learner: b = '' }: SkippedFile): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}

function addToGroup<Group extends { learners: string[] }>(
  groups: Map<string, Group>,
  key: string,
  group: Omit<Group, 'learners'>,
  learner: string,
): void {
  const entry = groups.get(key) ?? ({ ...group, learners: [] as string[] } as Group)
  entry.learners.push(learner)
  groups.set(key, entry)
}

function sortBySize<Group extends { task: string; learners: string[] }>(groups: Map<string, Group>): Group[] {
  return [...groups.values()].sort(
    (a, b) => b.learners.length - a.learners.length || compareNaturally(a.task, b.task),
  )
}
