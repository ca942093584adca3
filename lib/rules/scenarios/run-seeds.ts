/** `index` counts a scenario's runs from 0. It can exceed the graded ones in `fuzz` and `replay`. */
export type ScenarioRun = { index: number; seed: number }

/** Grading seed n gives each scenario the run seeds 1000n + 1, 1000n + 2, and so on. */
const seedStride = 1000

export const toRunSeed = (gradingSeed: number, runIndex: number) => gradingSeed * seedStride + runIndex + 1

/** The seed of the grading that includes a run with this seed. */
export const toGradingSeed = (runSeed: number) => Math.floor(runSeed / seedStride)

/** A replay ID has only the seed, so the seed determines the run's index. */
export const toRunIndex = (runSeed: number) => (runSeed - 1) % seedStride
