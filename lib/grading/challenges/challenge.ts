import type { Violation } from '../checks/finding.ts'
import type { Run } from '../checks/run.ts'

/** The Maelstrom exercise that a task is based on. A node that solves it may still fail the task. */
export type Challenge = {
  /** A noun phrase, such as "Fly.io's challenge 3b". */
  name: string
  /** The options for `maelstrom test`, without `--bin`, from https://fly.io/dist-sys or Maelstrom's guide. */
  testOptions: string
  /** The request types that Maelstrom sends. */
  requests: string[]
  /** Only the first difference that explains the failure is reported. */
  differences: Difference[]
}

/** A rule of the task that the original challenge doesn't have. */
export type Difference = {
  /** A stable kebab-case code. */
  id: string
  /** Describes the difference if it caused this failure. `finding` is undefined if the run ended abnormally. */
  explain(run: Run, finding: Violation | undefined, challenge: Challenge): string | undefined
}

/** The difference that caused a report's first failure, and how to test the node on the original challenge. */
export type ChallengeDifference = {
  id: string
  challenge: string
  message: string
  testOptions: string
  /** The program and its arguments, if it was graded with `--bin`. */
  commandLine?: string[]
}

export function findDifference(
  challenge: Challenge,
  run: Run,
  finding: Violation | undefined,
): ChallengeDifference | undefined {
  for (const { id, explain } of challenge.differences) {
    const message = explain(run, finding, challenge)
    if (message !== undefined)
      return { id, challenge: challenge.name, message, testOptions: challenge.testOptions }
  }
  return undefined
}
