// Adapts a task's plans and checks to a node that speaks only Maelstrom's protocol.

import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import type { OriginalExercise } from '../../rules/original-exercise/exercise.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import type { Plan } from '../../simulator/trace/plan.ts'

export function removeExtraRequests(plan: Plan, { requests }: OriginalExercise): Plan {
  return { ...plan, operations: plan.operations.filter(({ body }) => requests.includes(body.type)) }
}

export function observeOriginalField(plan: Plan, { readField }: OriginalExercise): Plan {
  return readField && plan.observe
    ? { ...plan, observe: { ...plan.observe, field: readField.original } }
    : plan
}

/** The checks see each `read_ok` as if the node had used the task's field. */
export function acceptOriginalField(grader: Grader, { readField }: OriginalExercise): Grader {
  if (readField === undefined) return grader
  const renameField = memoizePerRun(({ trace }) => {
    const events = trace.events.map((event) => {
      if (event.kind !== 'send' || !isClient(event.dest) || event.body.type !== 'read_ok') return event
      const { [readField.original]: state, ...fields } = event.body
      return state === undefined
        ? event
        : { ...event, body: { ...fields, type: 'read_ok', [readField.task]: state } }
    })
    return new Run({ ...trace, events })
  })
  const checks = grader.checks.map((check) => ({
    ...check,
    evaluate: (run: Run) => check.evaluate(renameField(run)),
  }))
  return { ...grader, checks }
}
