import type { Run } from '../../rules/checks/run.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'

/** Runs one of the learner's programs. Resolves to undefined if the run didn't finish. */
export type OwnRunner = (seed: number, plan: PlanDraft) => Promise<Run | undefined>

/** Why a program that once passed has no figures. `wrong-reads` means that it doesn't return what clients wrote. */
export type OwnProgramProblem = 'other-language' | 'missing' | 'build-error' | 'unfinished' | 'wrong-reads'

/** The runs behind each figure, unless the program is in Go. */
export const ownSeedCount = 3

/** Different values of `seed` share no runs. */
export function listOwnSeeds(seed: number, runs: number): number[] {
  return Array.from({ length: runs }, (_, run) => seed * ownSeedCount + run)
}

/**
 * Measures each input, or returns undefined if a measurement does. The first goes alone, so that a program that hangs
 * costs one timeout instead of one for each run.
 */
export async function measureEach<Input, Result>(
  inputs: readonly Input[],
  measure: (input: Input) => Promise<Result | undefined>,
): Promise<Result[] | undefined> {
  const results: Result[] = []
  for (const batch of [inputs.slice(0, 1), inputs.slice(1)]) {
    for (const result of await Promise.all(batch.map(measure))) {
      if (result === undefined) return undefined
      results.push(result)
    }
  }
  return results
}
