import { compareNaturally, groupBy } from '../../../common/collections.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import { formatVerdictLabel } from '../../../render/wording/verdict-wording.ts'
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
  | { kind: 'graded'; task: string; report: ReportSummary; match?: ShippedMatch | undefined }
  | (Exclude<ClassOutcome, { kind: 'graded' }> & { task: string })

type ReportSummary = Pick<Report, 'verdict' | 'stars'> & {
  mistakes: Pick<Report['mistakes'][number], 'slug' | 'title' | 'fix'>[]
  /** The name of the first required check that failed. Checks on traffic come last. */
  failedCheck: string | undefined
}

/** The part of a record that the overview needs. It's small enough to keep for every learner and task. */
export type RecordSummary = Omit<ClassRecord, 'outcome'> & { standing: Standing }

export function summarizeRecord(record: ClassRecord): RecordSummary {
  const { outcome: _, ...fields } = record
  return { ...fields, standing: toStanding(record) }
}

export function toStanding({ task, outcome }: ClassRecord): Standing {
  if (outcome.kind !== 'graded') return { ...outcome, task }
  const { verdict, stars, checks, mistakes } = outcome.report
  const failures = checks.filter((check) => check.required && check.status === 'failed')
  const failed = failures.find(({ traffic }) => !traffic) ?? failures[0]
  const report = {
    verdict,
    stars,
    mistakes: mistakes.map(({ slug, title, fix }) => ({ slug, title, fix })),
    failedCheck: failed?.name,
  }
  return { kind: 'graded', task, report, match: outcome.match }
}

/** Each learner's `records` are sorted by task. The overview lists learners in natural order: s2 before s10. */
export function summarizeClass(
  records: RecordSummary[],
  manifest: ClassManifest,
  typedGrades: TypedGrade[],
): ClassOverview {
  const tasks = new Map(records.map(({ task, title }) => [task, { task, title }]))
  const sorted = records.toSorted((a, b) => compareNaturally(a.learner, b.learner))
  const byLearner = groupBy(sorted, ({ learner }) => learner)
  const graded = sorted.flatMap(({ learner, seed, standing }) =>
    standing.kind === 'graded' ? { ...standing, learner, seed } : [],
  )
  const failing = graded.filter(({ report }) => !['passed', 'inconclusive'].includes(report.verdict))
  const mistakes = failing.flatMap(({ learner, task, report }) =>
    report.mistakes.map((mistake) => ({
      key: `${task} ${mistake.slug}`,
      learner,
      group: { task, ...mistake },
    })),
  )
  const stuck = failing.map(({ learner, task, report }) => {
    const firstFailure = report.failedCheck ?? formatVerdictLabel(report.verdict)
    return { key: `${task} ${firstFailure}`, learner, group: { task, firstFailure } }
  })
  const matches = graded.flatMap(({ learner, task, match }) => {
    if (match === undefined) return []
    const { file, isShort } = match
    // The key has every field, so that a forged match can't relabel other learners' group.
    return { key: `${task} ${file} ${isShort}`, learner, group: { task, file, isShort } }
  })
  const practiced = graded.filter(({ seed }) => seed === defaultSeed)
  return {
    tasks: [...tasks.values()].sort((a, b) => compareNaturally(a.task, b.task)),
    learners: [...byLearner].map(([learner, own]) => ({
      learner,
      standings: own.map(({ standing }) => standing),
    })),
    mistakes: groupLearners(mistakes),
    stuck: groupLearners(stuck),
    // Short programs come last, because matching one says the least.
    matches: groupLearners(matches).sort((a, b) => Number(a.isShort) - Number(b.isShort)),
    practiceSeedLearners: [...new Set(practiced.map(({ learner }) => learner))],
    typedGrades,
    skipped: listSkipped(records, manifest),
    isolation: records.some(({ isolation }) => isolation === 'processes') ? 'processes' : manifest.isolation,
    shard: manifest.shard,
  }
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

/** Merges the rows that share a key. The largest groups come first. */
function groupLearners<Group extends { task: string }>(
  rows: { key: string; learner: string; group: Group }[],
): (Group & { learners: string[] })[] {
  return [...groupBy(rows, ({ key }) => key).values()]
    .map((members) => ({ ...members[0].group, learners: members.map(({ learner }) => learner) }))
    .sort((a, b) => b.learners.length - a.learners.length || compareNaturally(a.task, b.task))
}
