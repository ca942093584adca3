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

/** Every node except a value's origin must receive exactly one copy of it. */
export function* sendsOneCopyPerNode(run: Run) {
  const expected = run.nodes.length - 1
  const copiesByValue = groupCopies(run)
  for (const [value, [write]] of findWrites(run, workload)) {
    if (write === undefined) continue
    const describeTrigger = (effect: TraceEvent | SentMessage) => {
      const { message } = run.triggerOf(effect)
      return message && { ...step.received(message), value }
    }
    const copies = copiesByValue.get(value) ?? []
    const firstCopies = new Map<string, SentMessage>()
    let hasDuplicate = false
    for (const sent of copies) {
      const { dest } = sent.event
      const original = firstCopies.get(dest)
      if (original === undefined && dest !== write.node) {
        firstCopies.set(dest, sent)
        continue
      }
      // Report only the first duplicate of each value, because gossip sends thousands.
      if (hasDuplicate) continue
      hasDuplicate = true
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
          describeTrigger(sent),
          step.cause(step.sent(sent, value)),
        ],
      })
    }
    const missing = run.nodes.filter((node) => node !== write.node && !firstCopies.get(node)?.deliveries[0])
    if (missing[0] === undefined || run.trace.end.kind !== 'finished') continue
    const learn = run.replicas.learned(value).get(missing[0])
    yield fail({
      reason: 'missing-copy',
      message:
        `${format.list(missing)} never received a copy of ${format.value(value)}. ` +
        "A message counts as a copy if it isn't a reply and contains the value unencoded.",
      at: learn?.at ?? write.invokedAt,
      value,
      steps: learn
        ? [describeTrigger(learn), step.stateChanged(learn)]
        : // The value may have stopped earlier, at a node that received its copy and discarded it.
          explainMissingValue(run, value, run.replicas.nodesMissing(value), write),
    })
  }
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
