import {
  describeExtraRequests,
  describeReadField,
  extraRequests,
  renamedReadField,
} from '../../rules/original-exercise/differences.ts'
import {
  type ExerciseDifferences,
  findDifferences,
  type OriginalExercise,
} from '../../rules/original-exercise/exercise.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { listFailures } from '../evaluate/select-failure.ts'
import { runExerciseTest } from './exercise-test.ts'
import type { GradingJob } from './job.ts'
import { judgeTally } from './judge.ts'
import { acceptOriginalField, observeOriginalField, removeExtraRequests } from './original-protocol.ts'
import { runScenarios } from './run-scenarios.ts'

type Regraded = Partial<Pick<ExerciseDifferences, 'rules' | 'otherFailure'>>

/** Tests a node on the original exercise. `rules` are the differences that came to light meanwhile. */
export async function judgeOnExercise(
  job: GradingJob,
  program: Bundle,
  exercise: OriginalExercise,
  { shouldRegrade }: { shouldRegrade: boolean },
): Promise<Partial<ExerciseDifferences>> {
  const { readField, differences, differencesAfterTest = [] } = exercise
  if (!shouldRegrade) return runExerciseTest(job, program, exercise)
  if (readField === undefined) {
    const { isFatal, ...regraded } = await gradeWithoutExtraRequests(job, exercise)
    if (isFatal) return regraded
    return { ...regraded, ...(await runExerciseTest(job, program, exercise)) }
  }
  // Here the test comes first, because a pass shows that the node replies with the original field.
  const tested = await runExerciseTest(job, program, exercise)
  if (tested.testResult?.outcome !== 'passed') return tested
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
  if (otherFailure) return { ...tested, rules: [fieldRule], otherFailure }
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
