import {
  describeMessageTypes,
  type Finding,
  findEmbeddedValues,
  findFirstArrivals,
  formatList,
  formatNumber,
  formatTime,
  formatType,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  holds,
  maxTreeDiameter,
  pluralize,
  type Run,
  runEndTime,
  type SetWorkload,
  treeMessageType,
} from '#checks'
import { isForward, type Value } from '#trace'

/** At least this share of all arrivals from node to node, from 0 to 1, is by the tree. */
export function arrivesByTree(run: Run, workload: SetWorkload, share: number): Finding {
  const all = [...findFirstArrivals(run).values()].filter(({ from }) => from !== undefined)
  if (all.length === 0) return { kind: 'idle', why: 'Not judged: no value came from one node to another.' }
  const gossip = all.filter(({ via }) => via === 'gossip')
  const byTree = all.length - gossip.length
  const [first] = gossip
  if (byTree >= share * all.length || first === undefined) return holds
  const { node, from, value, type, delivery, key } = first
  const [write] = getWritesByValue(run, workload).get(key) ?? []
  const age = delivery.at - (write?.sent.deliveries[0]?.at ?? delivery.at)
  return {
    kind: 'fails',
    at: delivery.at,
    message: `Of ${pluralize(all.length, 'arrival')}, values coming to a node for the first time, ${byTree} were by the tree, in ${formatType(treeMessageType)}: ${formatNumber((100 * byTree) / all.length)} %. Nothing failed in this run, so at least ${formatNumber(100 * share)} % should be.`,
    chain: [
      `${formatValue(value)} came to ${node} by gossip first: from ${from} at ${formatTime(delivery.at)}, in ${formatType(type)}, ${formatTime(age)} after it was broadcast.`,
    ],
  }
}

/** With nothing failing a value is everywhere as soon as the longest way allowed takes, with no wait on it. */
export function fastAsTree(run: Run, workload: SetWorkload, hopMs: number): Finding {
  const { nodes } = run.trace.plan
  const hops = maxTreeDiameter(nodes.length)
  for (const [key, [write]] of getWritesByValue(run, workload)) {
    const given = write?.sent.deliveries[0]?.at
    const known = run.index.replicaState.get(key)
    if (given === undefined || write === undefined || known === undefined) continue
    const due = given + hops * hopMs
    const late = nodes.filter((node) => (known.learned.get(node)?.at ?? Number.POSITIVE_INFINITY) > due)
    const [first] = late
    if (first === undefined) continue
    const at = known.learned.get(first)?.at
    return {
      kind: 'fails',
      at: due,
      message: `${formatValue(known.value)} was broadcast at ${write.node} at ${formatTime(given)}. In a tree of ${nodes.length} nodes it can be everywhere ${formatTime(hops * hopMs)} later, at ${formatTime(due)}: ${hops} hops of ${hopMs} ms are the most. ${formatList(late)} did not know it then.`,
      chain: [at === undefined ? `${first} never learned it.` : `${first} learned it at ${formatTime(at)}.`],
    }
  }
  return holds
}

/** How much the whole may cost: so many times the tree, and so many forwards a node in so many milliseconds. */
export type Allowance = { trees: number; perNode: number; everyMs: number }

/** All forwards of a run, tree and gossip together, keep to the allowance. */
export function costsLittle(
  run: Run,
  workload: SetWorkload,
  { trees, perNode, everyMs }: Allowance,
): Finding {
  const { plan, end } = run.trace
  const forwards = run.index.serverMessages.filter((sent) => isForward(sent))
  const values = getWritesByValue(run, workload).size
  const tree = values * (plan.nodes.length - 1)
  const lasted = runEndTime(run)
  const most = trees * tree + (perNode * plan.nodes.length * lasted) / everyMs
  if (forwards.length <= most) return holds
  return {
    kind: 'fails',
    at: forwards[Math.floor(most)]?.event.at ?? end.at,
    message: `In ${formatTime(lasted)} ${pluralize(plan.nodes.length, 'node')} sent ${pluralize(forwards.length, 'forward')} for ${pluralize(values, 'value')}. At most ${formatNumber(Math.floor(most))} are allowed: ${trees} × (n − 1) a value, and ${perNode} a node every ${everyMs} ms.`,
    chain: describeMessageTypes(forwards),
  }
}

/** With nothing failing, the messages that say they are the tree's are no more than so many times n − 1 a value. */
export function treeIsTree(run: Run, workload: SetWorkload, trees: number): Finding {
  const values = getWritesByValue(run, workload).size
  const { length: nodes } = run.trace.plan.nodes
  const sent = run.index.serverMessages.filter(({ event }) => event.body.type === treeMessageType)
  const most = trees * values * (nodes - 1)
  if (sent.length <= most) return holds
  return {
    kind: 'fails',
    at: sent[Math.floor(most)]?.event.at ?? 0,
    message: `${pluralize(values, 'value')} took ${pluralize(sent.length, 'message')} of type "${treeMessageType}". A tree of ${nodes} nodes takes n − 1 a value, ${formatNumber(values * (nodes - 1))}; at most ${formatNumber(Math.floor(most))} are allowed, ${trees} times as many. Nothing failed in this run.`,
  }
}

/**
 * With nothing failing, values themselves are sent hardly more often than by the tree alone: in bytes of their JSON. A
 * value that stands inside a text, as its JSON does, is sent as well.
 */
export function payloadWithin(run: Run, workload: SetWorkload, trees: number): Finding {
  const values = getWrittenValues(run, workload)
  const sumOf = (some: Value[]) =>
    some.reduce<number>((sum, value) => sum + Buffer.byteLength(JSON.stringify(value)), 0)
  const { length: nodes } = run.trace.plan.nodes
  const tree = sumOf([...values]) * (nodes - 1)
  let payload = 0
  let largest = { bytes: 0, text: '' }
  for (const { event } of run.index.serverMessages) {
    const named = [...findEmbeddedValues(event.body, values)]
    const bytes = sumOf(named)
    payload += bytes
    if (bytes > largest.bytes)
      largest = {
        bytes,
        text: `The largest message was ${formatType(event.body.type)} from ${event.src} to ${event.dest} at ${formatTime(event.at)}, with ${pluralize(named.length, 'value')} in it.`,
      }
  }
  if (payload <= trees * tree) return holds
  return {
    kind: 'fails',
    at: run.trace.end.at,
    message: `Nodes sent each other ${formatNumber(payload)} bytes of values. The tree alone takes ${formatNumber(tree)}: ${pluralize(values.size, 'value')}, each to ${nodes - 1} nodes. At most ${trees} times as much is lazy.`,
    chain: [largest.text],
  }
}
