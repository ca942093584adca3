import { fail, format, groupBy, maxBy, Run, type Step, step, subjects, sum } from '#checks'
import { describeMessageTypes, Forest, findFirstArrivals, treeMessageType } from '#gossip'
import {
  checkAckedValuesAfterHeal,
  checkConvergenceDeadline,
  checkNoLostValues,
  describeArrival,
  explainMissingValue,
  findWrites,
  broadcastWorkload as workload,
} from '#sets'
import { getBodyBytes, type SentMessage, type Value, valueKey } from '#trace'

/** In a fault-free run, the first value spreads alone and unmeasured until this time, so that a program can prune its tree. */
export const warmUpEndsAt = 2000

/** Link latency. Crossing a 25-node tree takes about one gossip round, so gossip can race the tree. */
export const hopMs = 25

/** The convergence deadline, measured from the last broadcast or heal. */
export const repairMs = 15_000

/** The minimum fraction of first arrivals that must come via the tree. */
const minTreeShare = 0.95

/** The limits on tree messages and on bytes, as multiples of what n − 1 copies of each value need. */
const treeFactor = 1.5
const payloadFactor = 1.5

/** Per node, excluding replies. */
const gossipPerSecond = 10

const getMaxHops = (nodes: number) => 4 * Math.ceil(Math.log2(nodes))

export const getLatencyLimit = (nodes: number) => ({ maxMs: getMaxHops(nodes) * hopMs, from: warmUpEndsAt })

/** Allows twice 3.1's diameter, because a tree that grows by pruning, or batches its values, is slower than a balanced one. */
export function* spreadsAtTreeSpeed(run: Run) {
  const hops = getMaxHops(run.nodes.length)
  for (const [value, [write]] of findWrites(run, workload)) {
    const broadcastAt = write?.sent.deliveries[0]?.at ?? 0
    const learned = run.replicas.learned(value)
    if (write === undefined || broadcastAt < warmUpEndsAt || learned.size === 0) continue
    const deadline = broadcastAt + hops * hopMs
    const late = run.nodes.filter((node) => (learned.get(node)?.at ?? Infinity) > deadline)
    const [first] = late
    if (first === undefined) continue
    const learn = learned.get(first)
    const arrival = findFirstArrivals(run).get(`${first} ${valueKey(value)}`)
    // A value can be thousands of characters long, so only the first step quotes it.
    const source = arrival?.from ? ` from ${arrival.from}, in ${format.type(arrival.type)}` : ''
    const text = `${first} got it${source}.`
    const timeLimit = format.time(hops * hopMs)
    const failure = {
      message:
        `${format.list(late)} didn't receive a value within ${timeLimit}. ` +
        `The limit for ${run.nodes.length} nodes is ${hops} hops of ${hopMs} ms.`,
      at: deadline,
      value,
      expected: hops * hopMs,
      actual: learn && learn.at - broadcastAt,
    }
    const skipped = explainSkippedLink(run, value, write.node, first, deadline)
    if (skipped) {
      // Shrinking preserves a failure's reason, so a separate one keeps the messages that reveal the tree.
      const steps = [step.requested(write, value), ...skipped]
      yield fail({ ...failure, reason: 'not-forwarded', nodes: late, picture: 'sequence', steps })
      continue
    }
    yield fail({
      ...failure,
      reason: 'slower-than-tree',
      steps: learn
        ? [
            step.requested(write, value),
            findTreeEnd(run, value, first, deadline),
            { ...describeArrival(run, learn), node: arrival?.from ?? first, text },
          ]
        : explainMissingValue(run, value, [first], write),
    })
  }
}

/**
 * Blames the node on the tree path to `missed` that received the value and never passed it on. Nodes don't report their
 * tree in this task, so only the links that other messages took can tell that node from a leaf.
 */
function explainSkippedLink(
  run: Run,
  value: Value,
  origin: string,
  missed: string,
  deadline: number,
): Step[] | undefined {
  const { tree, messages } = inferTree(run, origin) ?? {}
  const path = tree?.findPath(origin, missed) ?? []
  const copies = run.messages({ type: treeMessageType, carrying: value })
  const findCopyTo = (node: string) =>
    copies.find(({ deliveries: [delivery] }) => delivery?.dest === node && delivery.at <= deadline)
  const [node, next] = path.slice(path.findLastIndex((other) => other === origin || findCopyTo(other)))
  // Without any copy, the messages may just encode the value.
  if (node === undefined || next === undefined || copies.length === 0) return undefined
  const learn = run.replicas.learned(value).get(node)
  if (!learn || copies.some(({ event }) => event.src === node && event.dest === next)) return undefined

  const receipt = findCopyTo(node)?.deliveries[0] ?? learn
  const hadValue = learn.id < receipt.id
  const label = format.value(value)
  const action = hadValue ? 'already had' : 'received'
  const text = `${node} ${action} ${label}, and didn't forward it to ${next}.`
  // The shrinker first tries keeping only the values that the steps name.
  const example = messages?.find(({ event }) =>
    [event.src, event.dest].every((end) => end === node || end === next),
  )
  const [exampleValue] = example ? run.replicas.valuesIn(example.event.body) : []
  const route = `Other tree messages show that the path to ${missed} is ${path.join('–')}.`
  return [
    ...(hadValue ? [describeArrival(run, learn)] : []),
    step.cause(step.event(receipt, text, value)),
    step.note(receipt.at, route, { link: { from: node, to: next }, value: exampleValue }),
  ].map(step.decisive)
}

/**
 * The tree that an origin's values follow, and the messages that show it. All tree messages together form a cycle if the
 * program floods during the warm-up, or has a tree for each origin, so it then tries fewer.
 */
function inferTree(run: Run, origin: string) {
  const writes = findWrites(run, workload)
  const isFromOrigin = ({ event }: SentMessage) =>
    [...run.replicas.valuesIn(event.body)].some((value) => writes.get(value)?.[0]?.node === origin)
  const all = run.messages({ type: treeMessageType })
  const measured = all.filter(({ event }) => event.at >= warmUpEndsAt)
  for (const messages of [all, measured, measured.filter(isFromOrigin)]) {
    const tree = new Forest()
    const hasCycle = messages.some(({ event }) => tree.add(event.src, event.dest))
    if (!hasCycle) return { tree, messages }
  }
  return undefined
}

/** If the tree never reached a node, the bug is where forwarding stopped, not in the gossip that repaired it. */
function findTreeEnd(run: Run, value: Value, missed: string, deadline: number) {
  // A node may forward a repaired value along the tree. Those copies aren't part of the original broadcast.
  const repaired = new Set<string>()
  for (const { node, from, via, delivery } of findPeerArrivals(run).filter(
    (arrival) => arrival.value === value,
  ))
    if (repaired.has(from) || (via === 'gossip' && delivery.at > deadline)) repaired.add(node)
  const allCopies = run.messages({ type: treeMessageType, carrying: value })
  const copies = allCopies.filter(({ event }) => !repaired.has(event.src))
  const last = copies.at(-1)
  const delivery = last?.deliveries[0]
  if (!last || !delivery || copies.some(({ event }) => event.dest === missed)) return undefined
  const { src, dest } = delivery
  const subject = copies.length < allCopies.length ? 'Apart from repairs, the last' : 'The last'
  const route = `from ${src} to ${src === dest ? 'itself' : dest}`
  const text = `${subject} tree message with it went ${route}. None went to ${missed}.`
  // A node is right to ignore its own copy, so the bug is in the call that addressed it.
  return step.cause(step.event(src === dest ? last.event : delivery, text, value))
}

export const peerArrivals = subjects.define(
  'no value traveled between nodes',
  (run) => findPeerArrivals(run, warmUpEndsAt).length > 0,
)

/**
 * Rejects an origin that sends to every node itself. It doesn't limit the number of neighbors, because pruning a flood
 * of the whole cluster leaves a star, and doesn't require fixed edges, because each origin may have its own tree.
 */
export function* relaysValues(run: Run) {
  const arrivals = findPeerArrivals(run, warmUpEndsAt)
  const writes = findWrites(run, workload)
  const direct = arrivals.filter(({ from, value }) => from === writes.get(value)?.[0]?.node)
  if (direct.length <= arrivals.length / 2) return
  const widest = maxBy(
    groupBy(direct, ({ value }) => value),
    ([, { length }]) => length,
  )
  if (widest === undefined) return
  const [value, copies] = widest
  const [write] = writes.get(value) ?? []
  const receivers = format.list(copies.map(({ node }) => node))
  const text = `${copies[0].from} delivered it to ${format.count(copies.length, 'node')} itself: ${receivers}.`
  const allArrivals = format.count(arrivals.length, 'first arrival')
  yield fail({
    reason: 'origin-sends-directly',
    message:
      `${direct.length} of ${allArrivals} came straight from the value's origin. ` +
      'Expected at most half, because a tree spreads that load. ' +
      'Send each value to a few tree neighbors, and have them forward it.',
    value,
    expected: Math.floor(arrivals.length / 2),
    actual: direct.length,
    counted: { noun: 'first arrival', messages: arrivals.map(({ delivery }) => run.messageOf(delivery)) },
    steps: [
      write && step.requested(write, value),
      step.event(run.messageOf(copies[0].delivery).event, text, value),
    ],
  })
}

export function* treeBeatsGossip(run: Run) {
  const arrivals = findPeerArrivals(run, warmUpEndsAt)
  const treeCount = arrivals.filter(({ via }) => via === 'tree').length
  const firstByGossip = arrivals.find(({ via }) => via === 'gossip')
  if (firstByGossip === undefined || treeCount >= minTreeShare * arrivals.length) return
  const { node, from, value, type, delivery } = firstByGossip
  const [write] = findWrites(run, workload).get(value) ?? []
  const send = run.messageOf(delivery).event
  const text = `${from} sent it to ${node} in ${format.type(type)}, which arrived before any tree message.`
  const allArrivals = format.count(arrivals.length, 'first arrival')
  const treePercent = format.number((100 * treeCount) / arrivals.length)
  yield fail({
    reason: 'low-tree-share',
    message:
      `Only ${treeCount} of ${allArrivals} (${treePercent}%) came in ${format.type(treeMessageType)}. ` +
      `Expected at least ${format.percent(minTreeShare)} in a fault-free run.`,
    at: delivery.at,
    expected: minTreeShare,
    actual: treeCount / arrivals.length,
    counted: { noun: 'first arrival', messages: arrivals.map((arrival) => run.messageOf(arrival.delivery)) },
    steps: [write && step.requested(write, value), step.event(send, text, value)],
  })
}

/** Catches programs that flood using the tree's message type. */
export function* limitsTreeMessages(run: Run) {
  const valueCount = findValuesWrittenSince(run, warmUpEndsAt).size
  const sent = run.messages({ type: treeMessageType }).filter(({ event }) => event.at >= warmUpEndsAt)
  const limit = Math.floor(treeFactor * valueCount * (run.nodes.length - 1))
  const firstExcess = sent[limit]
  if (firstExcess === undefined) return
  const treeMessages = format.count(sent.length, `"${treeMessageType}" message`)
  yield fail({
    reason: 'too-many-tree-messages',
    message:
      `${format.count(valueCount, 'value')} took ${treeMessages}. ` +
      `Without faults, the limit for ${run.nodes.length} nodes is ${format.number(limit)}: ` +
      `${treeFactor} × (n − 1) per value.`,
    expected: limit,
    actual: sent.length,
    counted: { noun: 'message', messages: sent },
    steps: [step.sent(firstExcess)],
  })
}

/** Tree messages and gossip share one budget. */
export function* limitsAllMessages(run: Run) {
  const size = run.nodes.length
  // The budget is for the whole plan. Scaling it down to a run that was stopped early would reject a burst.
  const { operations, until } = run.plan
  const writes = operations.filter(({ at, body }) => body.type === 'broadcast' && at >= warmUpEndsAt)
  const valueCount = new Set(writes.map(({ body }) => body.message)).size
  const forwards = run.forwards().filter(({ event }) => event.at >= warmUpEndsAt)
  const durationMs = Math.max(0, until - warmUpEndsAt)
  const limit = Math.floor(
    treeFactor * valueCount * (size - 1) + (gossipPerSecond * size * durationMs) / 1000,
  )
  const firstExcess = forwards[limit]
  if (firstExcess === undefined) return
  const nodeTotal = format.count(size, 'node')
  const messageTotal = format.count(forwards.length, 'message')
  const valueTotal = format.count(valueCount, 'value')
  yield fail({
    reason: 'over-budget',
    message:
      `${nodeTotal} sent ${messageTotal} for ${valueTotal} in ${format.time(durationMs)}. ` +
      `The limit is ${format.number(limit)}: ${treeFactor} × (n − 1) per value, ` +
      `plus ${gossipPerSecond} per node per second. ` +
      "Replies don't count.",
    at: firstExcess.event.at,
    expected: limit,
    actual: forwards.length,
    counted: { noun: 'message', messages: forwards },
    steps: [step.sent(firstExcess), ...describeMessageTypes(forwards)],
  })
}

export function* repairsLosses(wholeRun: Run) {
  const run = omitUnrecoverableWrites(wholeRun)
  yield run.plan.faults.some(({ kind }) => kind === 'partition')
    ? checkAckedValuesAfterHeal(run, workload, repairMs)
    : checkConvergenceDeadline(run, workload, repairMs)
  yield checkNoLostValues(run, workload)
}

/** No program can recover a value if every node that stored it has crashed. */
function omitUnrecoverableWrites(run: Run): Run {
  const isUnrecoverable = (value: Value) =>
    run.replicas.stored.has(value) && run.liveNodes.every((node) => !run.replicas.learned(value).has(node))
  const exempt = [...findWrites(run, workload)].flatMap(([value, writes]) =>
    isUnrecoverable(value) && writes.every(({ node }) => !run.liveNodes.includes(node)) ? writes : [],
  )
  if (exempt.length === 0) return run
  const operations = run.requests().filter((operation) => !exempt.includes(operation))
  return new Run(run.trace, { ...run.index, operations })
}

/** Counts whole message bodies, so the result doesn't depend on recognizing the values in them. */
export function* limitsPayload(run: Run) {
  const values = [...findWrites(run, workload).keys()]
  const treeCost =
    sum(values.map((value) => Buffer.byteLength(JSON.stringify(value)))) * (run.nodes.length - 1)
  const messages = run.messages({ since: 0 })
  const sizes = messages.map(({ event }) => ({ event, bytes: getBodyBytes(event.body) }))
  const total = sum(sizes.map(({ bytes }) => bytes))
  const largest = maxBy(sizes, ({ bytes }) => bytes)
  if (largest === undefined || total <= payloadFactor * treeCost) return
  const { event, bytes } = largest
  const largestSize = format.count(bytes, 'byte')
  const text = `${event.src} sent ${event.dest} the largest message, ${format.type(event.body.type)} with ${largestSize}.`
  const valueTotal = format.count(values.length, 'value')
  const receivers = format.count(run.nodes.length - 1, 'node')
  yield fail({
    reason: 'payload-over-budget',
    message:
      `The nodes sent each other ${format.number(total)} bytes. ` +
      `The limit is ${payloadFactor} × the ${format.number(treeCost)} bytes ` +
      `that a tree needs to send ${valueTotal} to ${receivers}.`,
    at: run.trace.end.at,
    expected: payloadFactor * treeCost,
    actual: total,
    counted: { noun: 'message', messages: messages },
    steps: [step.event(event, text)],
  })
}

/** The messages from peers that gave a node a new value, in order of arrival. */
export function findPeerArrivals(run: Run, since = 0) {
  const arrivals = [...findValuesWrittenSince(run, since)].flatMap((value) =>
    [...run.replicas.learned(value)].flatMap(([node, learn]) => {
      // If the messages encode the value, use the one that the node was handling when it stored the value.
      const delivery =
        findFirstArrivals(run).get(`${node} ${valueKey(value)}`)?.delivery ?? run.triggerOf(learn).arrival
      if (delivery === undefined || !run.nodes.includes(delivery.src)) return []
      const { type } = run.messageOf(delivery).event.body
      return {
        node,
        value,
        from: delivery.src,
        type,
        via: type === treeMessageType ? 'tree' : 'gossip',
        delivery,
      }
    }),
  )
  return arrivals.sort((a, b) => a.delivery.id - b.delivery.id)
}

function findValuesWrittenSince(run: Run, since: number): Set<Value> {
  const recent = [...findWrites(run, workload)].filter(([, [first]]) => first && first.invokedAt >= since)
  return new Set(recent.map(([value]) => value))
}
