import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Challenge } from '../challenges/challenge.ts'
import { maxCaps } from '../evaluate/heavy-runs.ts'
import { runBundle } from '../grader/run-plans.ts'
import { buildTestPlan } from '../workloads/plan.ts'
import { computeTestResults } from '../workloads/results.ts'
import { toTestSettings } from '../workloads/settings.ts'

/** Runs the `maelstrom test` of the challenge that a task is based on. A run that doesn't finish doesn't pass. */
export async function passesChallengeTest(
  sandbox: ProgramRunner,
  program: Bundle,
  test: Challenge['test'],
): Promise<boolean> {
  const plan = { ...buildTestPlan(toTestSettings(test)), caps: maxCaps }
  const [trace] = await runBundle(sandbox, program, [plan])
  return trace !== undefined && computeTestResults(trace).valid === true
}
