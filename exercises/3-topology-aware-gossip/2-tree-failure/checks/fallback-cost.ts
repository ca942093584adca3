import {
  type Finding,
  fail,
  formatList,
  formatNumber,
  formatOccurrences,
  formatTime,
  formatValue,
  getReplicaHistory,
  getReportedNeighbors,
  getWritesByValue,
  holds,
  pluralize,
  type Run,
  runEndTime,
  type Step,
  step,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { type Operation, type Value, valueKey } from '#trace'
import { ackTimeoutMs, getTreeTraffic, isTimedOut } from './ack-waits.ts'
import { getClusterDeadline } from './delivery-deadlines.ts'
import { describeOutages, findFailures, findOutages } from './outages.ts'
import { findValueMessages, type ValueMessage } from './value-messages.ts'

/** A value's first write, the messages that carried it, and the nodes that failed or timed out while it spread. */
type Propagation = {
  value: Value
  key: string
  write: Operation
  messages: ValueMessage[]
  unresponsive: string[]
}

/** Without failures, a value must cross each tree edge once and no other link, for n − 1 messages. */
export function checkFaultFreeCost(run: Run): Finding {
  const neighbors = getReportedNeighbors(run)
  const { length: nodeCount } = run.trace.plan.nodes
  for (const { value, write, messages, unresponsive } of findPropagations(run)) {
    if (unresponsive.length > 0) continue
    const offTree = messages.find(
      ({ sent: { event } }) => neighbors.get(event.src)?.includes(event.dest) === false,
    )
    if (offTree !== undefined) {
      const { src, dest } = offTree.sent.event
      return fail({
        reason: 'off-tree-edge',
        message: `No node failed after ${formatValue(value)} was broadcast, so it should have followed the tree. ${dest} isn't among ${src}'s tree neighbors (${formatList(neighbors.get(src) ?? [], 8)}).`,
        value,
        steps: [step.requested(write, value), step.sent(offTree.sent, value)],
      })
    }
    const extra = messages[nodeCount - 1]
    if (extra === undefined) continue
    return fail({
      reason: 'too-many-messages',
      message: `${formatValue(value)} was sent ${formatOccurrences(messages.length)}, although no node failed. Expected n − 1 = ${formatNumber(nodeCount - 1)}, once per tree edge.`,
      at: extra.sent.event.at,
      value,
      expected: nodeCount - 1,
      actual: messages.length,
      steps: [
        step.requested(write, value),
        ...(findDuplicatePair(messages) ?? [extra]).map(({ sent }) => step.sent(sent, value)),
        describeTypes(messages),
      ],
    })
  }
  return holds
}

/** The fallback may add at most 2n messages per value for each unresponsive node. */
export function checkFallbackCost(run: Run): Finding {
  const { length: nodeCount } = run.trace.plan.nodes
  for (const { value, messages, unresponsive } of findPropagations(run)) {
    const limit = nodeCount - 1 + 2 * nodeCount * unresponsive.length
    const extra = messages[limit]
    if (unresponsive.length === 0 || extra === undefined) continue
    const { at } = extra.sent.event
    const senders = formatCounts(messages.map(({ sent }) => sent.event.src))
    return fail({
      reason: 'fallback-over-budget',
      message: `${formatValue(value)} was sent ${formatOccurrences(messages.length)}. The limit for ${pluralize(nodeCount, 'node')} is ${formatNumber(limit)}: n − 1, plus 2n per unresponsive node (${formatList(unresponsive)}).`,
      at,
      value,
      expected: limit,
      actual: messages.length,
      steps: [
        step.sent(extra.sent, value),
        step.note(at, `That exceeded the limit. Total sends by node: ${formatList(senders)}.`),
        describeTypes(messages),
      ],
    })
  }
  return holds
}

/** After its delivery deadline, a value must not be sent to a node that already has it or is down. */
export function checkResendsStop(run: Run, withinMs: number): Finding {
  const history = getReplicaHistory(run)
  const outages = findOutages(run)
  // A node can't tell which of its old values a failure affected.
  const changeTimes = findFailures(run).flatMap(({ from, to }) => [from, to])
  for (const { value, key, write, messages } of findPropagations(run)) {
    const deadline = getClusterDeadline(run, write, withinMs)
    for (const { sent } of messages) {
      const { src, dest, at } = sent.event
      if (at <= deadline || changeTimes.some((time) => time <= at && at <= time + withinMs)) continue
      const isDown = outages.some(
        ({ kind, node, from, to }) => kind === 'down' && node === dest && from <= at && to > at,
      )
      if (!isDown && !history.hadValue(dest, key, sent.event)) continue
      const sends = messages.filter(({ sent: { event } }) => event.src === src && event.dest === dest)
      return fail({
        reason: isDown ? 'resent-to-crashed-node' : 'resent-known-value',
        message: `${src} should have stopped sending ${formatValue(value)} to ${dest} by ${formatTime(deadline)}, because ${dest} ${isDown ? 'was down' : 'already had it'}. It sent it ${formatOccurrences(sends.length)} in total.`,
        at,
        value,
        steps: [
          step.requested(write, value),
          ...describeOutages(run, at),
          step.cause(step.sent(sent, value)),
        ],
      })
    }
  }
  return holds
}

function findPropagations(run: Run): Propagation[] {
  const allMessages = findValueMessages(run)
  const { waits } = getTreeTraffic(run)
  const failures = findFailures(run)
  return [...getWritesByValue(run, workload).values()].flatMap(([write]): Propagation[] => {
    if (write === undefined) return []
    const value = write.request[workload.valueField] as Value
    const key = valueKey(value)
    const unresponsive = new Set([
      // Its neighbors may still suspect a node that has just recovered.
      ...failures.filter(({ to }) => to + ackTimeoutMs > write.invokedAt).map(({ node }) => node),
      ...waits
        .filter((wait) => wait.key === key && isTimedOut(wait, runEndTime(run)))
        .map(({ neighbor }) => neighbor),
    ])
    const messages = allMessages.filter(({ keys }) => keys.includes(key))
    return [{ value, key, write, messages, unresponsive: [...unresponsive].sort() }]
  })
}

/** The first two messages with the same destination. */
function findDuplicatePair(messages: ValueMessage[]): ValueMessage[] | undefined {
  const findFirst = ({ sent }: ValueMessage) =>
    messages.find((other) => other.sent.event.dest === sent.event.dest)
  const second = messages.find((message) => findFirst(message) !== message)
  return second && [findFirst(second) ?? second, second]
}

function describeTypes(messages: ValueMessage[]): Step | undefined {
  const types = formatCounts(messages.map(({ sent }) => `"${sent.event.body.type}"`))
  if (types.length < 2) return undefined
  const text = `Total sends by type: ${formatList(types)}. Every message containing the value counts, except replies, types ending in "_ack", and receipts to a node that had it first.`
  return step.note(messages.at(-1)?.sent.event.at ?? 0, text)
}

/** Most frequent first: ["n1 (12)", "n2 (3)"]. */
function formatCounts(labels: string[]): string[] {
  const counts = new Map<string, number>()
  for (const label of labels) counts.set(label, (counts.get(label) ?? 0) + 1)
  return [...counts]
    .sort(([, a], [, b]) => b - a)
    .map(([label, count]) => `${label} (${formatNumber(count)})`)
}
