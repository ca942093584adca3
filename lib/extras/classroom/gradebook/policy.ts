import { compareNaturally } from '../../../common/collections.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import type { ClassLearner } from '../intake/learners.ts'
import { isSameProgram } from '../records/attempt-files.ts'
import type { ClassAttempt, ClassRecord, ClassTask } from '../records/records.ts'
import { toStanding } from './overview.ts'
import { classifyStanding, countStars } from './totals.ts'

/** A learner's saved attempts. The `withdrawn` ones never count. `damagedTasks` have one that is missing or was edited. */
export type AttemptHistory = { attempts: ClassAttempt[]; withdrawn: ClassAttempt[]; damagedTasks: string[] }

/** The grading policy: a learner's best attempt counts. Returns that attempt, or a record that says why there is none. */
export function selectResult(
  { name, entries }: ClassLearner,
  { task, title }: ClassTask,
  history: AttemptHistory,
): ClassRecord {
  // A learner who is only in `--map` is absent from the tasks that it gives them no file for.
  const attempts = history.attempts.filter((attempt) => attempt.task === task && attempt.mappedFiles !== '')
  const describeGap = (kind: 'absent' | 'refused' | 'broke', why: string) => ({
    learner: name,
    task,
    title,
    outcome: { kind, why },
  })
  const current = attempts.filter((attempt) => !attempts.some((other) => supersedes(other, attempt)))
  const candidates: ClassRecord[] = current
    .filter((attempt) => !current.some((other) => replacesPractice(other, attempt)))
    .sort((a, b) => compareNaturally(a.source, b.source) || b.revision - a.revision)
  // An attempt that we can't see may be a pass, so a failure must not count in its place.
  if (history.damagedTasks.includes(task))
    candidates.push(
      describeGap('broke', `A saved result is missing or was edited. Grade task ${task} again.`),
    )
  const finished = [...history.attempts, ...history.withdrawn].filter((attempt) => attempt.task === task)
  for (const { id, source, tasks, doubt } of entries)
    if (tasks.includes(task) && !finished.some((other) => other.learner === id && other.source === source))
      candidates.push(
        doubt
          ? describeGap('refused', doubt)
          : describeGap('broke', `Grading didn't finish. Grade task ${task} in ${source} again.`),
      )
  return candidates.sort(compareResults)[0] ?? describeGap('absent', 'Not in any export for this task.')
}

/** When unsure, never score: a failed attempt has no grade while we may have graded the wrong code. */
export function withholdZero(attempt: ClassAttempt): ClassAttempt {
  const { intake, outcome } = attempt
  if (!intake?.doubt || outcome.kind !== 'graded' || classifyStanding(toStanding(attempt)) !== 'failed')
    return attempt
  const why = `${outcome.report.file} didn't pass, but ${intake.doubt}`
  return { ...attempt, outcome: { kind: 'refused', why } }
}

/** Grading a folder again corrects a result that had no grade, and regrades the same program with another seed. */
function supersedes(later: ClassAttempt, earlier: ClassAttempt): boolean {
  const isRegrade = later.seed !== earlier.seed || later.outcome.kind === 'graded'
  return (
    later.learner === earlier.learner &&
    later.source === earlier.source &&
    later.revision > earlier.revision &&
    (later.outcome.kind !== 'missing' || placesFile(later, earlier)) &&
    (earlier.outcome.kind !== 'graded' || (isRegrade && isSameProgram(earlier, later)))
  )
}

/** A program may be tuned to the practice seed, so its result with a private seed counts instead, from any folder. */
function replacesPractice(other: ClassAttempt, practice: ClassAttempt): boolean {
  return (
    practice.seed === defaultSeed &&
    practice.outcome.kind === 'graded' &&
    other.seed !== defaultSeed &&
    !other.sparesPractice &&
    isSameProgram(practice, other)
  )
}

/** Whether an unplaced file has turned out to belong to another task. One that merely disappeared may still be correct. */
function placesFile(later: ClassAttempt, earlier: ClassAttempt): boolean {
  return later.intake?.placed?.some((hash) => hash === earlier.intake?.unplaced) ?? false
}

/** A submission without a grade beats a failure, because it may be correct. */
const bestFirst = ['passed', 'ungraded', 'failed', 'missing']

/** Sorts the better result first. */
export function compareResults(a: ClassRecord, b: ClassRecord): number {
  const rank = (record: ClassRecord) => bestFirst.indexOf(classifyStanding(toStanding(record)))
  return (
    rank(a) - rank(b) ||
    Number(a.isLate ?? false) - Number(b.isLate ?? false) ||
    countStars(toStanding(b)) - countStars(toStanding(a))
  )
}
