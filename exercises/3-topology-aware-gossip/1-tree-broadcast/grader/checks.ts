import { fail, format, memoizePerRun, type Run, skip, step, subjects, sum } from '#checks'
import { findValueForwards, getReportedNeighbors } from '#gossip'
import { explainMissingValue, findWrites, broadcastWorkload as workload } from '#sets'
import type { SentMessage, TraceEvent, Value } from '#trace'

/** The messages with copies. A copy is one value in one node-to-node message. Replies and retries of unanswered requests don't count. */
export const getForwards = memoizePerRun((run) =>
  findValueForwards(run, workload).filter(({ values }) => values.length > 0),
)

/** The messages with a copy of each value, in time order. */
const groupCopies = memoizePerRun((run) => {
  const copies = new Map<Value, SentMessage[]>()
  for (const { forward, values } of getForwards(run))
    for (const value of values) {
      if (!copies.has(value)) copies.set(value, [])
      copies.get(value)?.push(forward)
    }
  return copies
})

export const countCopies = (run: Run) => sum(getForwards(run).map(({ values }) => values.length))

/** No node may be sent a value twice, and its origin not at all. Reports only each value's first redundant copy. */
export function* sendsNoRedundantCopy(run: Run) {
  const expected = run.nodes.length - 1
  for (const { value, write, copies, firstCopies } of listBroadcasts(run)) {
    const sent = copies.find((copy) => copy !== firstCopies.get(copy.event.dest))
    if (sent === undefined) continue
    const { dest } = sent.event
    const original = firstCopies.get(dest)
    const total = ` The total should be n − 1 = ${expected}, but the nodes sent ${copies.length}.`
    const excess = copies.length > expected ? total : ''
    yield fail({
      reason: 'duplicate-copy',
      message:
        `${dest} was sent a redundant copy of ${format.value(value)}. ` +
        `Each node except the origin should get exactly one.${excess}`,
      value,
      expected,
      actual: copies.length,
      steps: [
        original ? step.sent(original, value) : step.requested(write, value),
        describeTrigger(run, sent, value),
        step.cause(step.sent(sent, value)),
      ],
    })
  }
}

/** Every node except a value's origin must receive a copy of it. */
export function* sendsCopyToEveryNode(run: Run) {
  for (const { value, write, firstCopies } of listBroadcasts(run)) {
    const missing = run.nodes.filter((node) => node !== write.node && !firstCopies.get(node)?.deliveries[0])
    if (missing[0] === undefined || run.trace.end.kind !== 'finished') continue
    // The node may have learned the value from a message that doesn't count as a copy.
    const learn = run.replicas.learned(value).get(missing[0])
    yield fail({
      reason: 'missing-copy',
      message:
        `${format.list(missing)} never received a copy of ${format.value(value)}. ` +
        "A message counts as a copy if it isn't a reply and contains the value unencoded.",
      at: learn?.at ?? write.invokedAt,
      value,
      steps: learn
        ? [describeTrigger(run, learn, value), step.stateChanged(learn)]
        : // The value may have stopped earlier, at a node that received its copy and discarded it.
          explainMissingValue(run, value, run.replicas.nodesMissing(value), write),
    })
  }
}

/** Each value's first write and its copies. `firstCopies` is keyed by receiver, and leaves out the origin. */
function* listBroadcasts(run: Run) {
  const copiesByValue = groupCopies(run)
  for (const [value, [write]] of findWrites(run, workload)) {
    if (write === undefined) continue
    const copies = copiesByValue.get(value) ?? []
    const firstCopies = new Map<string, SentMessage>()
    for (const copy of copies) {
      const { dest } = copy.event
      if (dest !== write.node && !firstCopies.has(dest)) firstCopies.set(dest, copy)
    }
    yield { value, write, copies, firstCopies }
  }
}

function describeTrigger(run: Run, effect: TraceEvent | SentMessage, value: Value) {
  const { message } = run.triggerOf(effect)
  return message && { ...step.received(message), value }
}

export const treeEdges = subjects.define('no node listed a neighbor in "tree_info"', (run) =>
  [...getReportedNeighbors(run).values()].some(({ length }) => length > 0),
)

/** Values may cross only the edges that nodes report in `tree_info`. */
export function* usesOnlyTreeEdges(run: Run) {
  const overlay = getReportedNeighbors(run)
  if (overlay.size === 0) yield skip('no node replied to "tree_info"')
  for (const {
    forward: sent,
    values: [value],
  } of getForwards(run)) {
    const { src, dest } = sent.event
    const [reporter, other] = overlay.has(src) ? [src, dest] : [dest, src]
    const neighbors = overlay.get(reporter)
    if (neighbors === undefined || neighbors.includes(other)) continue
    const reported = format.list(neighbors, 8)
    yield fail({
      reason: 'off-tree-edge',
      message:
        "Values must follow the tree's links, " +
        `but ${other} isn't among the neighbors in ${reporter}'s "tree_info" (${reported}).`,
      value,
      steps: [step.sent(sent, value)],
    })
  }
}
