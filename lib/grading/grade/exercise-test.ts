import { isOverloaded } from '../../extras/maelstrom/workloads/overload.ts'
import { buildTestPlan } from '../../extras/maelstrom/workloads/plan.ts'
import { computeTestResults } from '../../extras/maelstrom/workloads/results.ts'
import { toTestSettings } from '../../extras/maelstrom/workloads/settings.ts'
import { getExitReason } from '../../report/exit-reason.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import {
  type ExerciseCost,
  type ExerciseDifferences,
  type ExerciseTestResult,
  isWithinBudget,
  type OriginalExercise,
} from '../../rules/original-exercise/exercise.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import { maxCaps } from '../evaluate/heavy-runs.ts'
import type { GradingJob } from './job.ts'

/** One seed can be lucky: a counter that reads stale values often passes a run. */
const maxSeeds = 10

/** No further seed starts after this many events. Unlike a time limit, that gives the same report on every machine. */
const maxEvents = { usual: 300_000, slow: 100_000 }

type TestedNode = Pick<ExerciseDifferences, 'testResult' | 'test' | 'cost' | 'failedNemesis'>
type TestRun = { outcome: ExerciseTestResult['outcome']; events: number; cost?: ExerciseCost }

/** Runs the exercise's own `maelstrom test` on successive seeds, until a run doesn't pass. */
export async function runExerciseTest(
  job: GradingJob,
  program: Bundle,
  { test, budgets, extraNemesis: nemesis }: OriginalExercise,
): Promise<TestedNode> {
  // A run takes half a minute in real time, and an exercise with a budget is a load test.
  const seeds = job.runInRealTime || budgets ? 1 : maxSeeds
  const eventLimit = job.execution.slowdown > 10 ? maxEvents.slow : maxEvents.usual
  let runs = 0
  let events = 0
  let measured: Pick<TestedNode, 'cost'> = {}
  while (runs < seeds && events < eventLimit) {
    const seeded = { ...test, seed: ++runs }
    const { outcome, cost, ...run } = await runOnce(job, program, seeded)
    if (outcome !== 'passed') return { testResult: { outcome, runs }, test: seeded }
    if (budgets && cost) measured = { cost }
    events += run.events
  }
  if (nemesis === undefined || !isWithinBudget(measured.cost, budgets))
    return { ...measured, testResult: { outcome: 'passed', runs }, test }
  const withFault = { ...test, nemesis, seed: 1 }
  const { outcome } = await runOnce(job, program, withFault)
  const tested = { ...measured, testResult: { outcome, runs: runs + 1 } }
  return outcome === 'passed' ? { ...tested, test } : { ...tested, test: withFault, failedNemesis: nemesis }
}

/** On an overloaded machine, a run's cost says nothing about the node. */
async function runOnce(
  { sandbox, runInRealTime, file }: GradingJob,
  program: Bundle,
  test: ExerciseDifferences['test'],
): Promise<TestRun> {
  const plans = [{ ...buildTestPlan(toTestSettings(test)), caps: maxCaps }]
  const [timed] = (await runInRealTime?.(plans)) ?? []
  const [trace] = timed ? [timed.trace] : await runBundle(sandbox, program, plans)
  if (trace === undefined || (!timed && getExitReason(trace.end, file)?.isUnsupported))
    return { outcome: 'inconclusive', events: 0 }
  const { valid, workload, net } = computeTestResults(trace, undefined, timed)
  const events = trace.events.length
  if (valid !== true) return { outcome: valid === false ? 'failed' : 'inconclusive', events }
  const latencies = workload.stableLatencies as Record<0.5 | 1, number> | undefined
  if (latencies === undefined || (timed && isOverloaded(timed))) return { outcome: 'passed', events }
  const cost = { msgsPerOp: net.servers.msgsPerOp, medianMs: latencies[0.5], maxMs: latencies[1] }
  return { outcome: 'passed', events, cost }
}
