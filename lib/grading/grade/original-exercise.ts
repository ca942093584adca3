import { isOverloaded } from '../../maelstrom/overload.ts'
import { buildTestPlan } from '../../maelstrom/plan.ts'
import { computeTestResults } from '../../maelstrom/results.ts'
import { toTestSettings } from '../../maelstrom/settings.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import {
  describeExtraRequests,
  describeReadField,
  extraRequests,
  renamedReadField,
} from '../../rules/original-exercise/differences.ts'
import {
  type ExerciseDifferences,
  findDifferences,
  meetsBudget,
  type OriginalExercise,
} from '../../rules/original-exercise/exercise.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { maxCaps } from '../evaluate/heavy-runs.ts'
import { listFailures } from '../evaluate/select-failure.ts'
import type { GradingJob } from './job.ts'
import { judgeTally } from './judge.ts'
import { acceptOriginalField, observeOriginalField, removeExtraRequests } from './original-protocol.ts'
import { runScenarios } from './run-scenarios.ts'

type Regraded = Partial<Pick<ExerciseDifferences, 'rules' | 'otherFailure'>>
type ExerciseOutcome = Partial<ExerciseDifferences> & Pick<ExerciseDifferences, 'isCorrect'>

/** Decides whether a node solves the original exercise. `rules` are the differences that came to light meanwhile. */
export async function judgeOnExercise(
  job: GradingJob,
  program: Bundle,
  exercise: OriginalExercise,
  { shouldRegrade }: { shouldRegrade: boolean },
): Promise<ExerciseOutcome> {
  const { readField, differences, differencesAfterTest = [] } = exercise
  if (!shouldRegrade) return judgeOnTest(job, program, exercise)
  if (readField === undefined) {
    const { isFatal, ...regraded } = await gradeWithoutExtraRequests(job, exercise)
    if (isFatal) return { ...regraded, isCorrect: false }
    return { ...regraded, ...(await judgeOnTest(job, program, exercise, regraded)) }
  }
  // Here the test comes first, because a pass shows that the node replies with the original field.
  const tested = await judgeOnTest(job, program, exercise)
  if (!tested.isCorrect) return tested
  const adapted = {
    ...job,
    grader: acceptOriginalField(job.grader, exercise),
    runs: job.runs.map((run) => ({ ...run, plan: observeOriginalField(run.plan, exercise) })),
  }
  const { rules = [], otherFailure } = await gradeWithoutExtraRequests(adapted, {
    ...exercise,
    differences: [...differences, ...differencesAfterTest],
  })
  const fieldRule = { id: renamedReadField.id, message: describeReadField(readField) }
  if (otherFailure) return { rules: [fieldRule], otherFailure, isCorrect: false }
  return { ...tested, rules: [fieldRule, ...(await tryExtraRequests(adapted, exercise)), ...rules] }
}

/** A node may acknowledge an extra request without handling it, if its own messages have the same type. */
async function tryExtraRequests(
  job: GradingJob,
  exercise: OriginalExercise,
): Promise<ExerciseDifferences['rules']> {
  const run = job.runs.find(({ plan }) =>
    plan.operations.some(({ body }) => !exercise.requests.includes(body.type)),
  )
  if (run === undefined) return []
  const fails = async (plan: Plan) =>
    (await runScenarios({ ...job, runs: [{ ...run, plan }], onEvent: () => {} })).standing === 'incorrect'
  const isCause = (await fails(run.plan)) && !(await fails(removeExtraRequests(run.plan, exercise)))
  return isCause ? [{ id: extraRequests.id, message: describeExtraRequests(run.plan, exercise) }] : []
}

/** Grades a node on only the requests that Maelstrom sends. `rules` are the differences that explain its failures. */
async function gradeWithoutExtraRequests(
  job: GradingJob,
  exercise: OriginalExercise,
): Promise<Regraded & { isFatal?: true }> {
  const runs = job.runs
    .filter(({ scenario }) => !exercise.extraScenarios?.includes(scenario.name))
    .map((run) => ({ ...run, plan: removeExtraRequests(run.plan, exercise) }))
  const quiet = { ...job, runs, onEvent: () => {} }
  const judgment = await judgeTally(quiet, await runScenarios(quiet))
  if (judgment.verdict.verdict === 'passed') return {}
  if (judgment.fatalError) return { otherFailure: judgment.fatalError.fatalError, isFatal: true }
  const failures = listFailures(judgment)
  const unexplained = failures.find((failure) => !findDifferences(exercise, [failure]))
  if (unexplained) return { otherFailure: unexplained.finding?.message ?? 'A run ended with an error.' }
  return { rules: findDifferences(exercise, failures)?.rules ?? [] }
}

/** Applies every rule of the exercise to its own `maelstrom test`, whichever of the task's scenarios have run. */
async function judgeOnTest(
  job: GradingJob,
  program: Bundle,
  { test, budgets: [budget] = [], extraNemesis: nemesis }: OriginalExercise,
  { otherFailure }: Regraded = {},
): Promise<ExerciseOutcome> {
  const { isValid, cost } = await runTest(job, program, test)
  const isWithinBudget = budget === undefined || (cost !== undefined && meetsBudget(cost, budget))
  const outcome = { isCorrect: isValid && isWithinBudget && !otherFailure, ...(budget && cost && { cost }) }
  if (!outcome.isCorrect || nemesis === undefined) return outcome
  const withFault = { ...test, nemesis }
  if ((await runTest(job, program, withFault)).isValid) return outcome
  return { ...outcome, isCorrect: false, failedNemesis: nemesis, test: withFault }
}

/** A run that doesn't finish isn't valid. On an overloaded machine, its cost says nothing about the node. */
async function runTest(
  { sandbox, runInRealTime }: GradingJob,
  program: Bundle,
  test: OriginalExercise['test'],
) {
  const plans = [{ ...buildTestPlan(toTestSettings(test)), caps: maxCaps }]
  const [timed] = (await runInRealTime?.(plans)) ?? []
  const [trace] = timed ? [timed.trace] : await runBundle(sandbox, program, plans)
  const results = trace && computeTestResults(trace)
  if (results?.valid !== true) return { isValid: false }
  const latencies = results.workload.stableLatencies as Record<0.5 | 1, number> | undefined
  if (latencies === undefined || (timed && isOverloaded(timed))) return { isValid: true }
  const { msgsPerOp } = results.net.servers
  return { isValid: true, cost: { msgsPerOp, medianMs: latencies[0.5], maxMs: latencies[1] } }
}
