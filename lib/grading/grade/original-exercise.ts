import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { maxCaps } from '../evaluate/heavy-runs.ts'
import { listFailures } from '../evaluate/select-failure.ts'
import { runBundle } from '../grader/run-plans.ts'
import {
  describeExtraRequests,
  describeReadField,
  extraRequests,
  renamedReadField,
} from '../original/differences.ts'
import { type ExerciseDifferences, findDifferences, type OriginalExercise } from '../original/exercise.ts'
import { buildTestPlan } from '../workloads/plan.ts'
import { computeTestResults } from '../workloads/results.ts'
import { toTestSettings } from '../workloads/settings.ts'
import type { GradingJob } from './job.ts'
import { judgeTally } from './judge.ts'
import { acceptOriginalField, observeOriginalField, removeExtraRequests } from './original-protocol.ts'
import { runScenarios } from './run-scenarios.ts'

type Regraded = Partial<Pick<ExerciseDifferences, 'rules' | 'otherFailure'>>
type ExerciseOutcome = Regraded & Pick<ExerciseDifferences, 'isCorrect'>

/** Decides whether a node solves the original exercise. `rules` are the differences that came to light meanwhile. */
export async function judgeOnExercise(
  job: GradingJob,
  program: Bundle,
  exercise: OriginalExercise,
  { shouldRegrade }: { shouldRegrade: boolean },
): Promise<ExerciseOutcome> {
  const { test, readField, differences, differencesAfterTest = [] } = exercise
  const passesTest = () => passesExerciseTest(job.sandbox, program, test)
  if (!shouldRegrade) return { isCorrect: await passesTest() }
  if (readField === undefined) {
    const { isIncomplete, ...regraded } = await gradeWithoutExtraRequests(job, exercise)
    // The test doesn't apply the exercise's limits on cost, so only the featured run can.
    if (isIncomplete)
      return {
        ...regraded,
        otherFailure: 'A heavy run was skipped, so the result is unknown.',
        isCorrect: false,
      }
    return { ...regraded, isCorrect: !regraded.otherFailure && (await passesTest()) }
  }
  // Here the test comes first, because a pass shows that the node replies with the original field.
  if (!(await passesTest())) return { isCorrect: false }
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
  return { rules: [fieldRule, ...(await tryExtraRequests(adapted, exercise)), ...rules], isCorrect: true }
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
): Promise<Regraded & { isIncomplete?: boolean }> {
  const runs = job.runs
    .filter(({ scenario }) => !exercise.extraScenarios?.includes(scenario.name))
    .map((run) => ({ ...run, plan: removeExtraRequests(run.plan, exercise) }))
  const quiet = { ...job, runs, onEvent: () => {} }
  const judgment = await judgeTally(quiet, await runScenarios(quiet))
  if (judgment.verdict.verdict === 'passed') return {}
  if (judgment.fatalError) return { otherFailure: judgment.fatalError.fatalError }
  const failures = listFailures(judgment)
  const unexplained = failures.find((failure) => !findDifferences(exercise, [failure]))
  if (unexplained) return { otherFailure: unexplained.finding?.message ?? 'A run ended with an error.' }
  const rules = findDifferences(exercise, failures)?.rules ?? []
  const isIncomplete = judgment.tally.unfinished.some(
    ({ plan }) => plan.scenario === job.grader.featuredScenario,
  )
  return { rules, isIncomplete }
}

/** Runs the `maelstrom test` of the exercise that a task is based on. A run that doesn't finish doesn't pass. */
async function passesExerciseTest(
  sandbox: ProgramRunner,
  program: Bundle,
  test: OriginalExercise['test'],
): Promise<boolean> {
  const plan = { ...buildTestPlan(toTestSettings(test)), caps: maxCaps }
  const [trace] = await runBundle(sandbox, program, [plan])
  return trace !== undefined && computeTestResults(trace).valid === true
}
