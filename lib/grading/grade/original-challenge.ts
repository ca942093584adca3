import type { Bundle } from '../../runtime/program/source-location.ts'
import { type ChallengeDifferences, findDifferences } from '../challenges/challenge.ts'
import type { RunFailure } from '../evaluate/diagnose.ts'
import { tryOr } from '../evaluate/evaluate.ts'
import type { GradingContext } from '../grader/restrict-grader.ts'
import { runBundle } from '../grader/run-plans.ts'
import type { GradeEvent } from '../report/grade-event.ts'
import { buildTestPlan } from '../workloads/plan.ts'
import { computeTestResults } from '../workloads/results.ts'
import { toTestSettings } from '../workloads/settings.ts'
import { maxCaps } from './heavy-traffic.ts'

type Context = GradingContext & { commandLine?: string[]; onEvent?: (event: GradeEvent) => void }

/**
 * Lists the rules of the task that a Maelstrom node broke and that the original challenge doesn't have. Those rules may
 * hide a real bug, so the node is called correct only if `shouldTest` is set and it passes the challenge's own test.
 */
export async function compareWithChallenge(
  { grader: { challenge }, sandbox, commandLine, onEvent }: Context,
  program: Bundle,
  failures: RunFailure[],
  shouldTest: boolean,
): Promise<ChallengeDifferences | undefined> {
  const found = challenge && tryOr(undefined, () => findDifferences(challenge, failures))
  if (challenge === undefined || found === undefined) return undefined
  const { name, test } = challenge
  const differences = { challenge: name, test, rules: found.rules, ...(commandLine && { commandLine }) }
  if (!shouldTest || !found.explainsAll) return { ...differences, isCorrect: false }
  onEvent?.({ kind: 'stage', stage: 'testing-original' })
  const plan = { ...buildTestPlan(toTestSettings(test)), caps: maxCaps }
  const [trace] = await runBundle(sandbox, program, [plan])
  return { ...differences, isCorrect: trace !== undefined && computeTestResults(trace).valid === true }
}
