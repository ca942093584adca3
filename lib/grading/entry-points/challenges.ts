// `#challenges`, the entry point for a task's challenges.ts. CONTRIBUTING.md has an example.

export { attack, listPairs } from '../challenges/attack-steps.ts'
export { leavesGap, notMet } from '../challenges/goals.ts'
export type { Challenge } from '../grader/challenge.ts'
