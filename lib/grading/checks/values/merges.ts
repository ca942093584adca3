import { type Json, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds } from '../finding.ts'
import { formatValue, pluralize } from '../format.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { getReplicaHistory } from './replica-history.ts'
import { getWritesByValue, isAcknowledged, parseValueKey, type SetWorkload } from './set-workload.ts'

/** An acknowledged merge request. The sets contain value keys. */
export type MergeRequest = {
  operation: Operation
  client: string
  node: string
  at: number
  /** The request's values, including duplicates. */
  values: Value[]
  /** The node's state when the request arrived. */
  keysBefore: Set<string>
  /** `keysBefore`, plus every value that the node had acknowledged. */
  requiredKeys: Set<string>
  /** The node's state when the client received the reply. */
  keysAfter: Set<string>
  /** The number of distinct values in `values` that aren't in `keysBefore`. */
  newCount: number
  reportedNewCount: Json | undefined
}

export function findMerges(run: Run, workload: SetWorkload): MergeRequest[] {
  const { merge } = workload
  const { index } = run
  const merges = index.operations.filter(
    ({ request, reply }) => request.type === merge?.writeType && reply?.body.type === `${request.type}_ok`,
  )
  if (merge === undefined || merges.length === 0) return []
  const history = getReplicaHistory(run)
  const deliveriesByBody = new Map(index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const acks = [...getWritesByValue(run, workload)].flatMap(([key, operations]) =>
    operations.filter(isAcknowledged).flatMap(({ node, reply }) => {
      const delivery = reply && deliveriesByBody.get(reply.body)
      return delivery === undefined ? [] : [{ node, key, delivery }]
    }),
  )
  return merges.flatMap((operation): MergeRequest[] => {
    const { client, node, request, sent, reply } = operation
    const [arrival] = sent.deliveries
    const replyDelivery = reply === undefined ? undefined : deliveriesByBody.get(reply.body)
    const values = request[merge.valuesField] as Value[] | undefined
    if (arrival === undefined || reply === undefined || replyDelivery === undefined || !Array.isArray(values))
      return []
    const keysBefore = new Set(history.keysAt(node, arrival))
    const earlierAcks = acks.filter((ack) => ack.node === node && ack.delivery.id < arrival.id)
    const requiredKeys = new Set([...keysBefore, ...earlierAcks.map(({ key }) => key)])
    const keysAfter = new Set(history.keysAt(node, replyDelivery))
    const newCount = countNewValues(values, keysBefore)
    const reportedNewCount = reply.body.new_count
    return [
      {
        operation,
        client,
        node,
        at: arrival.at,
        values,
        keysBefore,
        requiredKeys,
        keysAfter,
        newCount,
        reportedNewCount,
      },
    ]
  })
}

/** Requires `new_count` to equal the number of merged values that the node didn't already have. */
export function checkNewCount(run: Run, workload: SetWorkload): Finding {
  const merges = findMerges(run, workload)
  const wrong = merges.find(
    ({ values, requiredKeys, reportedNewCount }) => reportedNewCount !== countNewValues(values, requiredKeys),
  )
  if (wrong === undefined)
    return merges.length > 0
      ? holds
      : { kind: 'skipped', skipReason: 'Not checked: no merge was acknowledged.' }
  const { operation, node, at, values, requiredKeys, reportedNewCount: actual } = wrong
  const expected = countNewValues(values, requiredKeys)
  return fail({
    reason: 'wrong-new-count',
    message: `${node} already had ${formatValue(parseValueKeys(requiredKeys))}, so merging ${formatValue(values)} adds ${pluralize(expected, 'value')}. Expected new_count to be ${expected}, but got ${formatValue(actual)}.`,
    at,
    expected,
    actual,
    steps: [step.requested(operation), step.replied(operation)],
  })
}

function countNewValues(values: Value[], keys: ReadonlySet<string>): number {
  return new Set(values.map(valueKey).filter((key) => !keys.has(key))).size
}

export function parseValueKeys(keys: Iterable<string>): Value[] {
  return [...keys].map(parseValueKey)
}
