// `#checks`, the entry point that every grader uses. CONTRIBUTING.md lists these names.

export { type CheckOptions, check, defineGrader, star } from '../grade/define-grader.ts'
export type { DebriefSpec, Problem } from '../lesson/lesson.ts'
export { groupBy, maxBy, pairwise, sum } from './collections.ts'
export { cite } from './evidence.ts'
export { applyRule, earliest, fail, failRequest, type Rule, skip, type Violation } from './finding.ts'
export { format } from './format.ts'
export { memoizePerRun } from './memoize-per-run.ts'
export type { Mistake } from './mistakes/mistake.ts'
// TRANSITION
export * from './old.ts'
export { checkAvailability } from './requests/availability.ts'
export { checkReplies } from './requests/replies.ts'
export { checkScript } from './requests/script.ts'
export { type Exchange, Run } from './run.ts'
export { type Step, step } from './steps.ts'
