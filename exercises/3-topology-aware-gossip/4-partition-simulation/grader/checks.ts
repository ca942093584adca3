import { checkReplies, fail, format, groupBy, memoizePerRun, Run, type Step, step, subjects } from '#checks'
import { broadcastContract, broadcastReplySchemas, type ReplySchemas } from '#scenarios'
import {
  broadcastWorkload,
  explainMissingValue,
  explainStalledLink,
  findStalledLink,
  findWrites,
  usesCustomEncoding,
} from '#sets'
import { type Contract, containsValue, type EventOf, type Operation, type SentMessage } from '#trace'

export const contract: Contract = { ...broadcastContract, partition: { blocked: 'strings' }, heal: {} }

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  partition: { type: 'partition_ok', fields: {} },
  heal: { type: 'heal_ok', fields: {} },
}

/** The convergence deadline for nodes that can reach each other. */
export const convergeWithinMs = 3000

/** The requests that replace a blocklist, in order of arrival. `ackId` is infinite unless the ack preceded the next one. */
export const getCommands = memoizePerRun((run) => {
  const received = run
    .requests('partition', 'heal')
    .flatMap((operation) => operation.sent.deliveries.map((arrival) => ({ operation, arrival })))
    .sort((a, b) => a.arrival.id - b.arrival.id)
  return received.map(({ operation, arrival }, index) => {
    const { node, request, sent } = operation
    const ackId = sent.reply?.event.body.type === `${request.type}_ok` ? sent.reply.event.id : Infinity
    const next = received.slice(index + 1).find(({ arrival }) => arrival.dest === node)
    const isSuperseded = next !== undefined && next.arrival.id < ackId
    const blocked = (request.blocked ?? []) as string[]
    return { node, blocked, operation, arrival, ackId: isSuperseded ? Infinity : ackId }
  })
})

/** A node's blocklist at an event. Between a command's arrival and its ack, the old or the new list may apply. */
export function getBlocklist(run: Run, node: string, eventId: number) {
  const received = getCommands(run).filter(({ arrival }) => arrival.dest === node && arrival.id <= eventId)
  const command = received.findLast(({ ackId }) => ackId <= eventId)
  const lists = received.slice(command ? received.indexOf(command) : 0).map(({ blocked }) => blocked)
  const definitely = command?.blocked.filter((peer) => lists.every((list) => list.includes(peer))) ?? []
  return { command, definitely, possibly: lists.flat() }
}

const arrivesWhileBlocking = (run: Run, { node, sent }: Operation) =>
  getBlocklist(run, node, sent.deliveries[0]?.id ?? 0).definitely.length > 0

export const requestsWhileBlocking = subjects.define(
  'no request reached a node that was blocking a peer',
  (run) => run.requests().some((operation) => arrivesWhileBlocking(run, operation)),
)

export function staysAvailable(run: Run) {
  const operations = run.requests().filter((operation) => arrivesWhileBlocking(run, operation))
  return checkReplies(new Run(run.trace, { ...run.index, operations }), replySchemas)
}

/** Blocking is one-sided: each node is checked against its own blocklist, regardless of the peer's. */
export function blocksOutbound(run: Run) {
  const [first, ...others] = run.messages().flatMap((sent) => {
    const { command, definitely } = getBlocklist(run, sent.event.src, sent.event.id)
    return command && definitely.includes(sent.event.dest) ? { sent, command } : []
  })
  if (first === undefined) return
  const { sent, command } = first
  const { src, dest, body } = sent.event
  const { from, message: request } = run.triggerOf(sent)
  const total = format.count(others.length + 1, 'message')
  return fail({
    reason: sent.isReply ? 'replied-to-blocked-peer' : 'sent-to-blocked-peer',
    message:
      `${src} sent ${format.type(body.type)} to ${dest} while blocking it. ` +
      `Blocked peers should get nothing, not even replies, but were sent ${total}.`,
    steps: [
      step.requested(command.operation),
      sent.isReply && from === dest && step.received(request),
      step.sent(sent),
    ],
  })
}

export const blockedArrivals = subjects.define(
  'no message arrived from a blocked peer',
  (run) => findBlockedArrivals(run).length > 0,
)

export function* blocksInbound(run: Run) {
  const leaks = findLeakedValues(run)
  for (const { sent, delivery, learn, command } of leaks) {
    const hint = sent.isReply ? ' Replies count too, even to a request from before the block.' : ''
    yield fail({
      reason: learn.cause === delivery.id ? 'accepted-blocked-message' : 'buffered-blocked-message',
      message:
        `${delivery.dest} learned ${format.value(learn.value)} from blocked peer ${delivery.src} ` +
        'instead of dropping the message. ' +
        `This happened ${format.times(leaks.length)} in the run.${hint}`,
      value: learn.value,
      steps: [step.requested(command.operation), step.cause(step.received(sent)), step.stateChanged(learn)],
    })
  }
}

/** The messages that arrived from a blocked peer, in order of arrival. */
export const findBlockedArrivals = memoizePerRun((run) => {
  const arrivals = run.messages().flatMap((sent) =>
    sent.deliveries.flatMap((delivery) => {
      const { command, definitely } = getBlocklist(run, delivery.dest, delivery.id)
      return command && definitely.includes(delivery.src) ? { sent, delivery, command } : []
    }),
  )
  return arrivals.sort((a, b) => a.delivery.id - b.delivery.id)
})

/** The values that a node learned from a blocked peer, either on delivery or later with no other possible source. */
export function findLeakedValues(run: Run) {
  const arrivals = findBlockedArrivals(run)
  const byDeliveryId = new Map(arrivals.map((arrival) => [arrival.delivery.id, arrival]))
  return run.events('learn').flatMap((learn) => {
    const trigger = byDeliveryId.get(learn.cause ?? -1)
    if (trigger) return { ...trigger, learn }
    // Most values have an obvious source, which saves searching every message for each of them.
    const { arrival, body } = run.triggerOf(learn)
    if (arrival && body && !byDeliveryId.has(arrival.id) && containsValue(body, learn.value)) return []
    const precedesLearn = ({ dest, id }: EventOf<'deliver'>) => dest === learn.node && id < learn.id
    const buffered = arrivals.find(
      ({ sent, delivery }) => precedesLearn(delivery) && containsValue(sent.event.body, learn.value),
    )
    const isOtherSource = ({ event, deliveries }: SentMessage) =>
      deliveries.some((delivery) => precedesLearn(delivery) && !byDeliveryId.has(delivery.id)) &&
      containsValue(event.body, learn.value)
    return buffered && !run.index.sent.some(isOtherSource) ? { ...buffered, learn } : []
  })
}

/** Nodes that can all reach each other directly, and no other node, for an interval. */
type Group = { nodes: string[]; from: number; to: number }

/** The groups in each interval from the ack of all earlier commands to the arrival of the next. */
export const findGroups = memoizePerRun((run): Group[] => {
  const commands = getCommands(run)
  return [...commands, undefined].flatMap((next, index) => {
    const ackId = Math.max(0, ...commands.slice(0, index).map((command) => command.ackId))
    const from = index === 0 ? 0 : (run.trace.events[ackId]?.at ?? Infinity)
    const to = next?.arrival.at ?? run.endsAt
    if (from >= to) return []
    const mayBlock = (node: string, peer: string) => getBlocklist(run, node, ackId).possibly.includes(peer)
    const reachable = run.nodes.map((a) => run.nodes.filter((b) => !mayBlock(a, b) && !mayBlock(b, a)))
    // In a group, every member reaches the same nodes.
    return [...groupBy(reachable, String).values()].flatMap(([nodes, ...others]) =>
      nodes.length > 1 && nodes.length === others.length + 1 ? { nodes, from, to } : [],
    )
  })
})

type Scope = 'group' | 'cluster'

const findGroupsIn = (run: Run, scope: Scope) =>
  findGroups(run).filter(({ nodes }) => (nodes.length === run.nodes.length ? 'cluster' : 'group') === scope)

export const valuesDueIn = (scope: Scope) =>
  subjects.all(
    subjects.replies('broadcast'),
    subjects.define('no group of nodes stayed connected until a deadline', (run) =>
      findGroupsIn(run, scope).some(({ from, to }) => to - from > convergeWithinMs),
    ),
  )

/** A value that one member stored or acked must reach its whole group in time. The clock starts when the group forms. */
export function* converges(run: Run, scope: Scope) {
  const late = findGroupsIn(run, scope).flatMap((group) => findLateValues(run, group))
  for (const lateValue of late) {
    const { value, group, since, deadline, missing } = lateValue
    const members = scope === 'cluster' ? 'all nodes' : format.list(group.nodes)
    const formed = step.note(group.from, `From here on, ${members} could reach each other.`)
    const lateNodes = format.list(missing)
    const dueTime = format.time(deadline)
    yield fail({
      reason: `${scope}-not-converged`,
      message:
        `${lateNodes} didn't receive ${format.value(value)} by ${dueTime}, ` +
        `although a reachable node had it from ${format.time(since)}. ` +
        `${format.count(late.length, 'value')} missed the ${format.time(convergeWithinMs)} deadline.`,
      at: deadline,
      value,
      nodes: missing,
      actual: { missing },
      steps: [formed, ...explainLateValue(run, lateValue)],
    })
  }
}

function findLateValues(run: Run, group: Group) {
  return [...findWrites(run, broadcastWorkload)].flatMap(([value, writes]) => {
    const learnedAt = (node: string) => run.replicas.learned(value).get(node)?.at ?? Infinity
    const ackTimes = writes.flatMap(({ node, reply }) =>
      group.nodes.includes(node) && reply?.body.type === 'broadcast_ok' ? reply.at : [],
    )
    const since = Math.max(group.from, Math.min(...group.nodes.map(learnedAt), ...ackTimes))
    const deadline = since + convergeWithinMs
    const missing = group.nodes.filter((node) => learnedAt(node) > deadline)
    if (deadline >= group.to || missing.length === 0) return []
    return { value, write: writes[0] as Operation, group, since, deadline, missing }
  })
}

type LateValue = ReturnType<typeof findLateValues>[number]

function explainLateValue(run: Run, { value, write, group, missing, deadline }: LateValue): Step[] {
  const learned = run.replicas.learned(value)
  // Only links within the group matter. Across a block, not sending is correct.
  const holders = [...learned.values()].filter(({ node, at }) => group.nodes.includes(node) && at <= deadline)
  const link = findStalledLink(run, value, holders, missing)
  if (link === undefined) return explainMissingValue(run, value, missing, write)
  const blocks = [[link.from, link.to] as const, [link.to, link.from] as const].flatMap(([node, peer]) => {
    const block = getCommands(run).findLast(
      (command) => command.node === node && command.blocked.includes(peer) && command.arrival.at < deadline,
    )
    return block ? step.requested(block.operation) : []
  })
  const stall = { value, until: deadline, reachableAt: group.from, isEncoded: usesCustomEncoding(run) }
  const learn = learned.get(link.to)
  const steps = [...blocks, step.requested(write, value), ...explainStalledLink(run, { ...link, ...stall })]
  return learn ? [...steps, step.stateChanged(learn)] : steps
}
