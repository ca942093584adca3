import type { Violation } from '../checks/finding.ts'
import type { Run } from '../checks/run.ts'

/** The Maelstrom exercise that a task is based on. A node that solves it may still fail the task. */
export type OriginalExercise = {
  /** A noun phrase, such as "Fly.io's exercise 3b". */
  name: string
  /** The options for `maelstrom test`, without `--bin`, from https://fly.io/dist-sys or Maelstrom's guide. */
  test: {
    workload: string
    nodeCount?: number
    timeLimit: number
    rate: number
    latency?: number
    nemesis?: string
  }
  /** Limits on the cost of `test`. The first is this exercise's own, and any others are only reported. */
  budgets?: ExerciseBudget[]
  /** A fault with which a node must pass `test` too, at any cost. */
  extraNemesis?: string
  /** The request types that Maelstrom sends. */
  requests: string[]
  /** Each failure is attributed to the first difference that explains it. */
  differences: Difference[]
  /**
   * Set it if the task's checks still make sense without the requests that it adds, apart from these scenarios. A node
   * that can't handle those requests is then graded again without them.
   */
  extraScenarios?: string[]
  /** Set it if Maelstrom expects the state in another field of `read_ok`. A node is then graded again on that field. */
  readField?: { original: string; task: string }
  /** Differences whose failures look like real bugs, so that they apply only to a node that has passed `test`. */
  differencesAfterTest?: Difference[]
}

/** Maelstrom's messages between servers per operation, and its median and maximum stable latency. */
export type ExerciseCost = { msgsPerOp: number; medianMs: number; maxMs: number }

export type ExerciseBudget = ExerciseCost & { name: string }

export const meetsBudget = (cost: ExerciseCost, budget: ExerciseBudget) =>
  cost.msgsPerOp < budget.msgsPerOp && cost.medianMs < budget.medianMs && cost.maxMs < budget.maxMs

/** A rule of the task that the original exercise doesn't have. */
export type Difference = {
  /** A stable kebab-case code. */
  id: string
  /** Describes the difference if it caused this failure. `finding` is undefined if the run ended abnormally. */
  explain(run: Run, finding: Violation | undefined, exercise: OriginalExercise): string | undefined
}

/** `inconclusive` means that `workbench test` would give no verdict on a run. */
export type ExerciseTestResult = { outcome: 'passed' | 'failed' | 'inconclusive'; runs: number }

/** The differences that caused a report's failures, and how to test the node on the original exercise. */
export type ExerciseDifferences = {
  exercise: string
  rules: { id: string; message: string }[]
  /** Absent if the exercise's test wasn't run. Any outcome but a pass is that of the last run, which `test` repeats. */
  testResult?: ExerciseTestResult
  budgets?: ExerciseBudget[]
  /** Absent unless the node passed the test, on a machine that kept up with it. */
  cost?: ExerciseCost
  /** Set if the node was within the budget, but didn't pass the test with this fault. */
  failedNemesis?: string
  /** What still failed when the node was graded without the task's extra requests. */
  otherFailure?: string
  test: OriginalExercise['test'] & { seed?: number }
  /** The program and its arguments, if it was graded with `--bin`. */
  commandLine?: string[]
}

/** Whether nothing but the task's own rules was found wrong with the node. That doesn't prove it correct. */
export function breaksOnlyAddedRules({
  testResult,
  budgets,
  cost,
  otherFailure,
}: ExerciseDifferences): boolean {
  return testResult?.outcome === 'passed' && isWithinBudget(cost, budgets) && !otherFailure
}

export const isWithinBudget = (cost: ExerciseCost | undefined, [budget]: ExerciseBudget[] = []) =>
  budget === undefined || (cost !== undefined && meetsBudget(cost, budget))

/** Returns undefined if no difference explains the first failure, because a real bug shouldn't look like one. */
export function findDifferences(
  exercise: OriginalExercise,
  failures: { run: Run; finding?: Violation | undefined }[],
): { rules: ExerciseDifferences['rules']; explainsAll: boolean } | undefined {
  const causes = failures.map(({ run, finding }) =>
    exercise.differences
      .flatMap(({ id, explain }) => {
        const message = explain(run, finding, exercise)
        return message === undefined ? [] : { id, message }
      })
      .slice(0, 1),
  )
  if (!causes[0]?.length) return undefined
  const rules = [...new Map(causes.flat().map((rule) => [rule.id, rule])).values()]
  return { rules, explainsAll: causes.every((cause) => cause.length > 0) }
}
