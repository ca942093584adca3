import { isDeepStrictEqual } from 'node:util'
import type { PlannedOperation } from '../../simulator/trace/plan.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import type { FailingRun } from '../evaluate/evaluate.ts'

/** The requests that a step points at, directly or through the reply, or that contain one of the failure's values. */
export function findInvolvedRequests({ run, finding }: FailingRun): PlannedOperation[] {
  const { trace, index } = run
  const { steps } = finding
  const values = [finding, ...steps]
    .flatMap(({ value }) => value ?? [])
    // A request contains a store entry's key and value, not its ID.
    .flatMap((value) => Object.values(index.replicaState.get(value)?.record ?? { value }))
    .filter((value) => typeof value === 'string' || typeof value === 'number')
  const messages = steps.flatMap(({ eventId }) => run.messageAt(eventId) ?? [])
  const operations = index.operations.filter(({ sent }) =>
    messages.some((message) => message === sent || message === sent.reply),
  )
  return trace.plan.operations.filter(
    (planned) =>
      values.some((value) => containsValue(planned.body, value)) ||
      operations.some(
        ({ client, node, request: { msg_id: _, ...body } }) =>
          client === planned.client && node === planned.node && isDeepStrictEqual(body, planned.body),
      ),
  )
}

/** The nodes that the failure refers to. For a failure detector, the value can be a node ID too. */
export function findInvolvedNodes({ run, finding }: FailingRun): string[] {
  const { steps } = finding
  const ids = steps.flatMap(({ node, link, value }) => [node, link?.from, link?.to, value])
  return run.trace.plan.nodes.filter((node) => node === finding.value || ids.includes(node))
}
