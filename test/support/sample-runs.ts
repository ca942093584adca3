import type { Grader } from '../../lib/rules/grader/grader.ts'
import { isGeneratedPlan, type PlannedRun, planRuns } from '../../lib/rules/grader/planned-runs.ts'

/** The runs of seed 1, with only the first few generated ones. Set ALL_PROGRAMS=1 to get them all. */
export function sampleRuns(grader: Grader, maxGenerated: number): PlannedRun[] {
  const runs = planRuns(grader, 1)
  if (process.env.ALL_PROGRAMS === '1') return runs
  const omitted = runs.filter(({ plan }) => isGeneratedPlan(grader, plan)).slice(maxGenerated)
  return runs.filter((run) => !omitted.includes(run))
}
