// `#checks`, the entry point that every grader uses. docs/writing-tasks.md introduces the main names.

export { abbreviateValue } from '../../common/abbreviate.ts'
export {
  averageSamples,
  groupBy,
  maxBy,
  mean,
  meanBy,
  pairwise,
  quantile,
  sum,
} from '../../common/collections.ts'
export { format } from '../../common/format.ts'
export { cite } from '../../rules/checks/evidence.ts'
export { formatDifference, formatExcerpt } from '../../rules/checks/excerpt.ts'
export {
  applyRule,
  earliest,
  fail,
  failRequest,
  type Rule,
  skip,
  type Violation,
} from '../../rules/checks/finding.ts'
export { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
export { checkAvailability } from '../../rules/checks/requests/availability.ts'
export { checkReplies } from '../../rules/checks/requests/replies.ts'
export { checkScript } from '../../rules/checks/requests/script.ts'
export { type Exchange, Run } from '../../rules/checks/run.ts'
export { findSettledIntervals } from '../../rules/checks/settled-intervals.ts'
export { type Step, step } from '../../rules/checks/steps.ts'
export { subjects } from '../../rules/checks/subjects.ts'
export {
  listWrittenValues,
  measureLatency,
  measureTimeToCatchUp,
  measureTimeToConverge,
  measureTraffic,
  measureTrafficRate,
  summarizeLatency,
} from '../../rules/checks/values/metrics.ts'
export { type CheckOptions, check, defineGrader, star } from '../../rules/grader/define-grader.ts'
export {
  type DebriefSpec,
  type Example,
  type ExampleMetric,
  type Problem,
  ungradedRuns,
} from '../../rules/grader/lesson.ts'
export type { Mistake } from '../../rules/mistakes/mistake.ts'
