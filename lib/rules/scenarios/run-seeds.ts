/** Grading seed n gives each scenario the run seeds 1000n + 1, 1000n + 2, and so on. */
const seedStride = 1000

export const toRunSeed = (gradingSeed: number, runIndex: number) => gradingSeed * seedStride + runIndex + 1

/** The seed of the grading that includes a run with this seed. */
export const toGradingSeed = (runSeed: number) => Math.floor(runSeed / seedStride)

/** A run's position among its scenario's runs, from 0. */
export const toRunIndex = (runSeed: number) => (runSeed - 1) % seedStride
