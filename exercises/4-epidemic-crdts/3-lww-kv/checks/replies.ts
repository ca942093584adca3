import {
  checkReplies,
  type Finding,
  failRequest,
  findUnreadableStore,
  formatKeyValue,
  formatTime,
  formatValue,
  getStoreHistory,
  holds,
  isKeyNotFound,
  type ReplySchemas,
  type Run,
} from '#checks'
import { canonicalJson, type Json } from '#trace'
import { describeUpdate, findTimestampMismatches, storedUpdateAt } from './updates.ts'

const numericFieldByType: { [type: string]: string } = {
  write_ok: 'ts',
  kv_read_ok: 'ts',
  kv_merge_ok: 'updated',
}

/** Every request must get a timely reply that matches its schema. A `kv_read` may also get error 20. */
export function checkStoreReplies(run: Run, schemas: ReplySchemas, withinMs: number): Finding {
  const slow = run.index.operations.find(
    ({ reply, invokedAt }) => reply !== undefined && reply.at > invokedAt + withinMs,
  )
  if (slow?.reply !== undefined) {
    const latency = slow.reply.at - slow.invokedAt
    return failRequest(slow, {
      reason: 'slow-reply',
      message: `${slow.node} took ${formatTime(latency)} to reply. It should reply from local state within ${formatTime(withinMs)}, without waiting for peers.`,
      expected: withinMs,
      actual: latency,
    })
  }
  const operations = run.index.operations.filter(
    (operation) => operation.request.type !== 'kv_read' || !isKeyNotFound(operation),
  )
  const finding = checkReplies({ ...run, index: { ...run.index, operations } }, schemas)
  if (finding.kind === 'fails') return finding
  for (const operation of operations) {
    const reply = operation.reply?.body
    const field = numericFieldByType[reply?.type ?? '']
    if (reply === undefined || field === undefined || typeof reply[field] === 'number') continue
    return failRequest(operation, {
      reason: 'non-numeric-field',
      message: `"${field}" in "${reply.type}" should be a number, but was ${typeof reply[field] === 'string' ? 'the string ' : ''}${formatValue(reply[field])}.`,
      actual: reply[field],
    })
  }
  return holds
}

/** Reads must have no side effects, and must return the value that the observer saw with its original timestamp. */
export function checkStoreReads(run: Run): Finding {
  const unreadable = findUnreadableStore(run)
  if (unreadable !== undefined) return unreadable
  const mismatches = findTimestampMismatches(run)
  for (const operation of run.index.operations) {
    const { node, request, reply, sent } = operation
    const [received] = sent.deliveries
    // Skip delayed replies, because the store may have changed in the meantime.
    if (request.type !== 'kv_read' || received === undefined || reply?.at !== received.at) continue
    const mismatch = mismatches.find(({ read }) => read === operation)
    if (mismatch !== undefined) {
      const { update, ts } = mismatch
      return failRequest(operation, {
        reason: 'timestamp-changed',
        message: `${node} returned ${formatKeyValue(update)} with ts ${ts}. The entry must keep its original ts, ${update.entry.ts}, on every node.`,
        // An entry ID only identifies events for an observed key.
        value: getStoreHistory(run).observedKeys.includes(update.key) ? update.entryId : undefined,
        expected: update.entry.ts,
        actual: ts,
        steps: [describeUpdate(update)],
      })
    }
    const isOk = reply.body.type === 'kv_read_ok'
    if (isOk && reply.body.key !== request.key) {
      return failRequest(operation, {
        reason: 'wrong-key',
        message: `The reply should echo the key ${formatValue(request.key)}, but had ${formatValue(reply.body.key)}.`,
      })
    }
    const stored = storedUpdateAt(run, node, request.key as string, received.id)
    if (stored === undefined) continue
    if (isOk && canonicalJson(reply.body.value as Json) === canonicalJson(stored.value)) continue
    return failRequest(operation, {
      reason: 'inconsistent-read',
      message: `${node} returned ${formatKeyValue(stored)} to the workbench, but gave a client a different result at the same moment.`,
      value: stored.entryId,
      steps: [describeUpdate(stored)],
    })
  }
  return holds
}
