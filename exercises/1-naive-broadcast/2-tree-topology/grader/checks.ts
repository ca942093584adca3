import { fail, format, maxBy, type Run, step } from '#checks'
import { describeMessageTypes, Forest, findCenters, findFirstArrivals, findValueForwards } from '#gossip'
import { findWrites, broadcastWorkload as workload } from '#sets'
import { isClient, type SentMessage, type Value, valueKey } from '#trace'

/** Allows n − 1 forwards per value, one per tree edge. Fewer is fine, because values can share a message. */
export function* limitsForwards(run: Run) {
  const treeEdges = run.nodes.length - 1
  const all = findValueForwards(run, workload)
  const writes = findWrites(run, workload)
  for (const [value, [write]] of writes) {
    const forwards = all.flatMap(({ forward, values }) => (values.includes(value) ? forward : []))
    const excess = forwards[treeEdges]
    if (excess === undefined) continue
    const explanation = explainSecondCopy(write ? [write.sent, ...forwards] : forwards, value)
    const forwardCount = format.count(forwards.length, 'forward')
    yield fail({
      reason: 'too-many-forwards',
      message:
        `Value ${format.value(value)} took ${forwardCount}, ` +
        `but a spanning tree needs only n − 1 = ${treeEdges}, one per link.`,
      at: excess.event.at,
      value,
      expected: treeEdges,
      actual: forwards.length,
      steps: [...(explanation ?? [step.sent(excess, value)]), ...describeMessageTypes(forwards)],
    })
  }
  const limit = writes.size * treeEdges
  const excess = all[limit]
  if (excess === undefined) return
  const empty = all.filter(({ values }) => values.length === 0)
  const valueCount = format.count(writes.size, 'value')
  const forwardCount = format.count(all.length, 'forward')
  yield fail({
    reason: 'forwards-without-values',
    message:
      `${valueCount} took ${forwardCount}, but the limit is ${format.number(limit)} (n − 1 per value). ` +
      `Every message that isn't a reply counts, including the ${format.number(empty.length)} that carried no value.`,
    at: excess.forward.event.at,
    expected: limit,
    actual: all.length,
    counted: { noun: 'forward', messages: all.map(({ forward }) => forward) },
    steps: [step.sent((empty[0] ?? excess).forward)],
  })
}

const maxShownCopies = 8

/** Blames the first message to a node that had already been sent the value. A few copies are all shown, which draws their cycle. */
function explainSecondCopy(copies: SentMessage[], value: Value) {
  for (const { event } of copies) {
    const first = copies.find((copy) => copy.event.dest === event.dest) as SentMessage
    if (first.event === event) continue
    const text = `${event.src} sent ${event.dest} a redundant copy in ${format.type(event.body.type)}.`
    const others = copies.length <= maxShownCopies ? copies.filter((copy) => copy.event !== event) : [first]
    const forwards = others.filter((copy) => copy === first || !isClient(copy.event.src))
    return [...forwards.map((copy) => step.sent(copy, value)), step.cause(step.event(event, text, value))]
  }
  return undefined
}

/** Limits each path to twice the graph's radius: enough to reach a center, and any node from there. */
export function* limitsHops(run: Run) {
  const { radius, centers } = findCenters(run.plan.topology ?? {})
  const tree = new Forest()
  for (const { forward } of findValueForwards(run, workload)) tree.add(forward.event.src, forward.event.dest)
  for (const [value, writes] of findWrites(run, workload)) {
    const origins = writes.map(({ node }) => node)
    const routes = [...run.replicas.learned(value)].map(([node, event]) => {
      const [start = node, ...rest] = tracePath(run, value, [node])
      // If the program encodes its values, the traced path stops short. Complete it along the tree in use.
      const prefix = origins.includes(start) ? undefined : tree.findPath(origins[0] as string, start)
      return { event, path: [...(prefix ?? [start]), ...rest] }
    })
    const longest = maxBy(routes, ({ path }) => path.length)
    if (longest === undefined || longest.path.length - 1 <= 2 * radius) continue
    const { event, path } = longest
    const hopCount = format.count(path.length - 1, 'hop')
    const maxHops = 2 * radius
    yield fail({
      reason: 'too-many-hops',
      message:
        `Value ${format.value(value)} took ${hopCount}, but the limit is ${maxHops}, twice the topology's radius. ` +
        `To meet it, build a tree of shortest paths from a most central node (here, ${format.list(centers)}).`,
      value,
      expected: { maxHops, centers },
      actual: { path },
      steps: [step.event(event, `${event.node} received it via ${path.join(' → ')}.`)],
    })
  }
}

/** Extends a path toward the value's origin. If no message visibly had the value, follows what made a node store it. */
function tracePath(run: Run, value: Value, path: [string, ...string[]]): string[] {
  const learned = run.replicas.learned(value).get(path[0])
  const trigger = learned && run.triggerOf(learned)
  const arrival = findFirstArrivals(run).get(`${path[0]} ${valueKey(value)}`)
  const from = arrival?.from ?? (trigger?.kind === 'node' ? trigger.from : undefined)
  return from === undefined || path.includes(from) ? path : tracePath(run, value, [from, ...path])
}
