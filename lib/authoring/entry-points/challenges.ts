// `#challenges`, the entry point for a task's challenges.ts. Task 3.1 has an example.

export { attack, listPairs } from '../../playground/challenges/attack-actions.ts'
export { leavesGap, notMet } from '../../playground/challenges/goals.ts'
export type { Challenge } from '../../rules/grader/challenge.ts'
