import { getReplicaHistory, type Run } from '#checks'
import { type Body, type Operation, type Value, valueKey } from '#trace'

/** A new value that a client sent to a node, and whether the node stored it. */
export type ClientWrite = {
  operation: Operation
  node: string
  at: number
  value: Value
  requestType: 'broadcast' | 'digest_sync'
  isStored: boolean
}

/** Values from a `broadcast` or a mismatched `digest_sync`, once per node and value. */
export function findClientWrites(run: Run): ClientWrite[] {
  const history = getReplicaHistory(run)
  const writes = new Map<string, ClientWrite>()
  for (const operation of run.index.operations) {
    const { request, node, sent, reply } = operation
    const [arrival] = sent.deliveries
    const requestValues = getValuesToStore(request, reply?.body)
    if (arrival === undefined || requestValues === undefined) continue
    for (const value of requestValues) {
      const key = valueKey(value)
      if (writes.has(`${node} ${key}`) || history.hadValue(node, key, arrival)) continue
      const isStored = history.spans(node, key).length > 0
      const requestType = request.type === 'broadcast' ? 'broadcast' : 'digest_sync'
      writes.set(`${node} ${key}`, { operation, node, at: arrival.at, value, requestType, isStored })
    }
  }
  return [...writes.values()]
}

function getValuesToStore(
  { type, message, remote_messages: remoteValues }: Body,
  reply: Body | undefined,
): Value[] | undefined {
  if (type === 'broadcast') return reply?.type === 'broadcast_ok' ? [message as Value] : undefined
  if (type !== 'digest_sync' || reply?.match !== false) return undefined
  return Array.isArray(remoteValues) ? (remoteValues as Value[]) : undefined
}
