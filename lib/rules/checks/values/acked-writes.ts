import { formatValue } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { isAcknowledged } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds, skip } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { findUnremovedWrites, findWrites } from './set-workload.ts'

/** `isVisible` says whether the node had the value when the ack arrived. If not, `visibleValues` is what it had. */
export type AckedWrite = { value: Value; operation: Operation; isVisible: boolean; visibleValues: Value[] }

/** Set `removed` to include values that a client also removed. */
export function findAckedWrites(run: Run, workload: SetWorkload, { removed = false } = {}): AckedWrite[] {
  const history = run.replicas
  const deliveriesByBody = new Map(run.index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const writes = removed ? findWrites(run, workload) : findUnremovedWrites(run, workload)
  return [...writes].flatMap(([value, operations]) =>
    operations.filter(isAcknowledged).flatMap((operation): AckedWrite[] => {
      const ack = operation.reply && deliveriesByBody.get(operation.reply.body)
      if (ack === undefined) return []
      const isVisible = history.has(operation.node, value, ack)
      const visibleValues = isVisible ? [] : history.valuesAt(operation.node, ack)
      return [{ value, operation, isVisible, visibleValues }]
    }),
  )
}

/** Requires a node to have a value by the time the client receives the ack. */
export function checkAckedWritesVisible(run: Run, workload: SetWorkload): Finding {
  const writes = findAckedWrites(run, workload)
  const missing = writes.find(({ isVisible }) => !isVisible)
  if (missing === undefined)
    return writes.length > 0 ? holds : skip('no acknowledged value was left to check')
  const { value, operation, visibleValues } = missing
  const { node, invokedAt, reply } = operation
  return fail({
    reason: 'acked-write-not-visible',
    message:
      `${node} acknowledged ${formatValue(value)}, but its "${workload.readType}" didn't include it. ` +
      "A value must be readable once it's acknowledged.",
    at: invokedAt,
    value,
    steps: [
      step.requested(operation, value),
      step.replied(operation, value),
      step.missing(reply?.at ?? invokedAt, `${node} had ${formatValue(visibleValues)}.`, { node, value }),
    ],
  })
}
