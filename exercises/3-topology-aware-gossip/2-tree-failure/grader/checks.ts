import { fail, format, groupBy, memoizePerRun, type Run, type Step, skip, step, subjects } from '#checks'
import { describeTreePath, findFirstArrivals, findTreeStop, getReportedNeighbors } from '#gossip'
import {
  describeArrival,
  explainMissingValue,
  findPayloadValues,
  findWrites,
  broadcastWorkload as workload,
} from '#sets'
import {
  containsValue,
  type Fault,
  isAcknowledged,
  isOpenAt,
  type Operation,
  type PlanDraft,
  type SentMessage,
  type Value,
  valueKey,
} from '#trace'

/** The time a node has to ack a value when no node fails. */
const ackDeadlineMs = 500

/** The time a value has to reach every live node, measured from its broadcast or from a later failure. */
export const deliveryDeadlineMs = 2000

export const sentValues = subjects.define('no message between nodes contained a value', (run) =>
  [...run.replicas.stored].some((value) => findSends(run, value).length > 0),
)

/** Without failures, a value must cross each tree edge once and no other link, for n − 1 messages. */
export function* crossesEachEdgeOnce(run: Run) {
  const overlay = getReportedNeighbors(run)
  const expected = run.nodes.length - 1
  for (const value of run.replicas.stored) {
    const sends = findSends(run, value)
    for (const sent of sends) {
      const { src, dest } = sent.event
      const neighbors = overlay.get(src)
      if (neighbors === undefined || neighbors.includes(dest)) continue
      const hint = sent.isReply ? " A reply counts too, unless it's an ack." : ''
      yield fail({
        reason: 'off-tree-edge',
        message:
          `No node failed, so ${format.value(value)} should have followed the tree. ` +
          `${dest} isn't among ${src}'s tree neighbors (${format.list(neighbors, 8)}).${hint}`,
        value,
        steps: [describeAckBefore(run, sent, value), step.sent(sent, value)],
      })
    }
    const byReceiver = groupBy(sends, ({ event }) => event.dest)
    if (sends.length > expected) {
      const repeat = sends.find((sent) => byReceiver.get(sent.event.dest)?.[0] !== sent) ?? sends[expected]
      const shown = sends.filter(({ event }) => event.dest === repeat?.event.dest).slice(0, 2)
      yield fail({
        reason: 'too-many-messages',
        message:
          `${format.value(value)} was sent ${format.times(sends.length)}, although no node failed. ` +
          `Expected n − 1 = ${expected}, once per tree link.`,
        value,
        expected,
        actual: sends.length,
        steps: [
          repeat && describeAckBefore(run, repeat, value),
          ...shown.map((sent) => step.sent(sent, value)),
        ],
      })
    }
    const [, ...fromPeers] = run.replicas.learned(value).values()
    for (const learn of fromPeers.filter(({ node }) => !byReceiver.has(node)))
      yield fail({
        reason: 'encoded-value',
        message:
          `${learn.node} stored ${format.value(value)}, but no message to it contained that value. ` +
          'Send values unencoded, as fields or array elements.',
        value,
        steps: [describeArrival(run, learn)],
      })
  }
}

/** The ack that could have prevented a resend, if the resend's receiver had sent one. */
function describeAckBefore(run: Run, resend: SentMessage, value: Value): Step | undefined {
  const { src, dest, id } = resend.event
  const acks = listAcks(run, value).filter(({ event }) => event.src === dest && event.id < id)
  const ack = acks.find(({ event }) => event.dest === src) ?? acks[0]
  if (ack === undefined) return undefined
  if (!isMisdirected(run, ack, resend, value)) return step.sent(ack, value)
  const text = `${dest} acked ${format.value(value)} to ${ack.event.dest}, not to ${src}.`
  return step.cause(step.event(ack.event, text, value))
}

/**
 * An ack may go to any node, because acks can travel up the tree. It's to blame only if its receiver had already finished
 * acking, and the resender spared every node that did ack to it.
 */
function isMisdirected(run: Run, ack: SentMessage, resend: SentMessage, value: Value): boolean {
  const resender = resend.event.src
  const acks = listAcks(run, value).flatMap(({ event }) => (event.id < resend.event.id ? event : []))
  const onward = acks.findLast(({ src }) => src === ack.event.dest)
  const isDeadEnd = onward !== undefined && onward.id < ack.event.id
  const heardFrom = acks.filter(({ dest }) => dest === resender).map(({ src }) => src)
  const resentTo = listReceivers(findDirectSends(run, value).filter(({ event }) => event.src === resender))
  return (
    isDeadEnd &&
    heardFrom.length > 0 &&
    resentTo.includes(ack.event.src) &&
    !resentTo.some((node) => heardFrom.includes(node))
  )
}

export const valuesFromPeers = subjects.all(
  subjects.messages,
  subjects.define('no node got a value from a peer', (run) =>
    [...run.replicas.stored].some((value) => run.replicas.learned(value).size > 1),
  ),
)

/** Every node but a value's origin must ack the value soon after storing it. The ack may go to any node. */
export function* acksInTime(run: Run) {
  for (const value of run.replicas.stored) {
    const [, ...fromPeers] = run.replicas.learned(value).values()
    for (const learn of fromPeers) {
      const { node, at } = learn
      const ack = findAck(run, node, value)
      if ((ack?.event.at ?? run.endsAt) <= at + ackDeadlineMs) continue
      const text = `${node} never sent a "broadcast_ack" with "message": ${format.value(value)}.`
      const outcome = ack ? step.cause(step.sent(ack)) : step.missing(at, text, { node, value })
      yield fail({
        reason: ack ? 'late-ack' : 'missing-ack',
        message: `${node} didn't ack ${format.value(value)} within ${format.time(ackDeadlineMs)}, although no node failed.`,
        at: at + ackDeadlineMs,
        value,
        steps: [describeArrival(run, learn), outcome],
      })
    }
  }
}

/** Every acknowledged value must reach every node that stayed up, by that node's deadline. */
export function* reachesLiveNodes(run: Run) {
  // Each outage before the deadline restarts the countdown. For a paused node, it restarts when that node resumes.
  const getDeadline = (node: string, writtenAt: number) => {
    let deadline = writtenAt + deliveryDeadlineMs
    for (const outage of findOutages(run)) {
      if (outage.from > deadline || outage.to <= writtenAt) continue
      if (outage.node === node && outage.kind === 'crash') return undefined
      deadline = Math.max(deadline, (outage.node === node ? outage.to : outage.from) + deliveryDeadlineMs)
    }
    return deadline
  }
  for (const { value, write, deadline, missing } of findLateValues(run, getDeadline)) {
    const path = explainTreePath(run, value, missing, write, deadline)
    const isNew = ({ eventId }: Step) => path.every((other) => other.eventId !== eventId)
    yield fail({
      reason: 'live-node-missed-value',
      message:
        `${format.list(missing)} didn't have ${format.value(value)} at ${format.time(deadline)}. ` +
        `It should reach every live node within ${format.time(deliveryDeadlineMs)} ` +
        'of the broadcast or of a later failure.',
      at: deadline,
      value,
      nodes: missing,
      actual: { missing },
      steps: [...path, ...describeOutages(run, deadline).filter(isNew)],
    })
  }
}

/** The Goal's exceptions: at most two nodes fail, the origin stays up, and a restarted node needs only later values. */
export function excuseMissingValue(
  { operations, faults }: PlanDraft,
  node: string,
  value: Value,
): Fault | undefined {
  const write = operations.find(({ body }) => body.type === 'broadcast' && body.message === value)
  if (write === undefined) return undefined
  const failedNodes = new Set<string>()
  for (const fault of faults) {
    if (fault.kind !== 'crash' && fault.kind !== 'crash-after-sending' && fault.kind !== 'pause') continue
    failedNodes.add(fault.node)
    if (failedNodes.size > 2) return fault
    const isOverBeforeWrite = fault.kind === 'crash' && (fault.restartAt ?? Infinity) < write.at
    if (fault.kind !== 'pause' && !isOverBeforeWrite && [node, write.node].includes(fault.node)) return fault
  }
  return undefined
}

/**
 * Judges only runs with a single, permanent crash. A timeout can't tell a paused node from a crashed one, and a node
 * that catches up may ask for everything.
 */
export function* avoidsResends(run: Run) {
  const [outage, ...others] = findOutages(run)
  if (outage?.kind !== 'crash' || outage.to !== Infinity || others.length > 0) {
    yield skip('no run had a single, permanent crash')
    return
  }
  for (const value of run.replicas.stored) {
    const resends = findNeedlessSends(run, value)
    const [first] = resends
    if (first === undefined) continue
    const learn = run.replicas.learned(value).get(first.event.dest)
    yield fail({
      reason: 'resent-known-value',
      message: `${format.value(value)} was resent to ${format.list(listReceivers(resends))}, which already had it.`,
      value,
      steps: [
        ...describeOutages(run, first.event.at),
        learn && describeArrival(run, learn),
        describeAckBefore(run, first, value),
        step.sent(first, value),
      ],
    })
  }
}

/** A restarted node must recover the values that were broadcast before its restart. */
export function* catchesUp(run: Run) {
  const restarts = findOutages(run).filter(({ kind, to }) => kind === 'crash' && to < run.endsAt)
  if (restarts.length === 0) yield skip('no node restarted')
  const getDeadline = (node: string, writtenAt: number) => {
    const last = restarts.findLast((outage) => outage.node === node && outage.to > writtenAt)
    if (last === undefined) return undefined
    const deadline = last.to + deliveryDeadlineMs
    // Another outage exempts the node, because the peers that it would ask may be unavailable.
    const isDisturbed = findOutages(run).some(
      (other) => other !== last && other.from <= deadline && other.to >= last.to,
    )
    return isDisturbed ? undefined : deadline
  }
  for (const { value, write, deadline, missing } of findLateValues(run, getDeadline)) {
    const restartTime = format.time(deadline - deliveryDeadlineMs)
    const timeLimit = format.time(deliveryDeadlineMs)
    yield fail({
      reason: 'no-catch-up',
      message:
        `${format.list(missing)} restarted at ${restartTime} and should have caught up within ${timeLimit}, ` +
        `but still didn't have ${format.value(value)}.`,
      at: deadline,
      value,
      nodes: missing,
      actual: { missing },
      steps: explainMissingValue(run, value, missing, write),
    })
  }
}

/** The acknowledged values that some nodes lacked at their deadline. A node without a deadline is exempt. */
function* findLateValues(run: Run, getDeadline: (node: string, writtenAt: number) => number | undefined) {
  for (const [value, writes] of findWrites(run, workload)) {
    const write = writes.find(isAcknowledged)
    if (write === undefined) continue
    const late = run.nodes.flatMap((node) => {
      const deadline = getDeadline(node, write.invokedAt)
      if (deadline === undefined || deadline > run.endsAt) return []
      const hadValue = run.replicas.spansOf(node, value).some((span) => isOpenAt(span, deadline))
      return hadValue ? [] : { node, deadline }
    })
    for (const [deadline, group] of groupBy(late, ({ deadline }) => deadline))
      yield { value, write, deadline, missing: group.map(({ node }) => node) }
  }
}

/** Explains where a value stopped on its tree path to the first `missing` node, and why the fallback didn't help. */
function explainTreePath(
  run: Run,
  value: Value,
  missing: string[],
  write: Operation,
  deadline: number,
): Step[] {
  const [target = ''] = missing
  const stop = findTreeStop(run, value, write.node, target)
  if (stop === undefined || wasDelivered(run, value, target))
    return explainMissingValue(run, value, missing, write)
  const { path, upstream, lastLearn, nextHop } = stop
  const { node: lastHolder, at } = lastLearn
  const isLive = (node: string) => run.liveNodes.includes(node)
  const steps = [step.requested(write, value)]
  const sent = findSends(run, value).find(({ event }) => event.src === lastHolder && event.dest === nextHop)
  const ackSteps = explainAckBeforeCrash(run, value, upstream, target)
  if (ackSteps) return [...steps, ...(sent ? [step.sent(sent, value)] : []), ...ackSteps].map(step.decisive)
  steps.push(...describeTreePath(path, write.invokedAt))
  if (upstream.length > 1) steps.push(describeArrival(run, lastLearn))
  const direct = findDirectSends(run, value)
  if (sent !== undefined) steps.push(step.sent(sent, value))
  // A node that got the value from the fallback isn't expected to forward it.
  else if (!listReceivers(direct).includes(lastHolder)) {
    steps.push(step.neverSent(at, lastHolder, nextHop, value))
    if (isLive(lastHolder)) return steps
  }

  // A crashed node can't fall back, so blame the closest node that did, or else the closest live one.
  const fallbacks = groupBy(direct, ({ event }) => event.src)
  const sender = upstream.findLast((node) => fallbacks.has(node)) ?? upstream.findLast(isLive) ?? write.node
  const first = fallbacks.get(sender)?.[0].event
  const targets = listReceivers(fallbacks.get(sender) ?? [])
  if (first)
    steps.push(
      step.event(
        first,
        `${sender} sent ${format.value(value)} directly to ${format.list(targets, 8)}.`,
        value,
      ),
    )
  const text = `${sender} didn't send ${format.value(value)} directly to ${target} by ${format.time(deadline)}.`
  const subject = { node: sender, link: { from: sender, to: target }, value }
  return targets.includes(target) ? steps : [...steps, step.missing(first?.at ?? at, text, subject)]
}

/**
 * Blames a relay that acked the value to the last survivor among the `upstream` nodes, and then crashed. That survivor was
 * the only node left to fall back, and the ack told it not to.
 */
function explainAckBeforeCrash(
  run: Run,
  value: Value,
  upstream: string[],
  target: string,
): Step[] | undefined {
  const findCrash = (node: string) => {
    const end = run.replicas.spansOf(node, value)[0]?.endEvent
    return end?.kind === 'crash' ? end : undefined
  }
  const [sender, relay] = upstream.slice(upstream.findLastIndex((node) => !findCrash(node)))
  if (sender === undefined || relay === undefined || hasEndToEndAcks(run)) return undefined
  const learn = run.replicas.learned(value).get(relay)
  const ack = listAcks(run, value).find(({ event }) => event.src === relay && event.dest === sender)
  const delivery = ack?.deliveries[0]
  const crash = findCrash(relay)
  const hasFallenBack = findSends(run, value).some(
    ({ event }) => event.src === sender && event.dest === target,
  )
  if (!learn || !ack || !delivery || !crash || hasFallenBack) return undefined
  const label = format.value(value)
  const subject = { node: sender, link: { from: sender, to: target }, value }
  return [
    describeArrival(run, learn),
    step.cause(step.event(ack.event, `${relay} acked ${label} before ${target} had it.`, value)),
    step.fault(crash),
    step.missing(delivery.at, `${sender} got the ack, and never sent ${label} to ${target}.`, subject),
  ]
}

/** Whether a node acks past the one that sent it the value. Such an ack goes to the origin, and vouches only for its sender. */
export function hasEndToEndAcks(run: Run): boolean {
  const overlay = getReportedNeighbors(run)
  return run.messages({ type: 'broadcast_ack' }).some(({ event: { src, dest, body }, isReply }) => {
    if (isReply) return false
    const skipsTree = overlay.get(src)?.includes(dest) === false
    const sends = findSends(run, body.message as Value)
    return skipsTree && !sends.some(({ event }) => event.src === dest && event.dest === src)
  })
}

/** The intervals in which a node was down or paused, by start time. `to` is infinite if it never recovered. */
export const findOutages = memoizePerRun((run) => {
  const recoveries = run.events('start', 'resume')
  return run.events('crash', 'pause').map(({ kind, node, id, at }) => {
    const recovery = recoveries.find((event) => event.node === node && event.id > id)
    return { kind, node, from: at, to: recovery?.at ?? Infinity }
  })
})

export function describeOutages(run: Run, until: number): Step[] {
  return run.events('crash', 'start', 'pause', 'resume').flatMap((event) => {
    if (event.at >= until || (event.kind === 'start' && !event.isRestart)) return []
    const followsAck = event.kind === 'crash' && event.cause !== undefined
    return followsAck
      ? step.event(event, `${event.node} crashed right after sending its ack.`)
      : step.fault(event)
  })
}

/**
 * The node-to-node messages that deliver each value. `*_ack` messages, replies that repeat their request's value and
 * messages to a node that had the value first are treated as acks, unless some node learned a value from a message of
 * the same type. Any other reply counts, or polling every peer would pass for a fallback.
 */
const getSendsByValue = memoizePerRun((run) => {
  const written = new Set(findWrites(run, workload).keys())
  // A node may store a value from a timer, after it has forwarded it, so what counts is when the value arrived.
  const findArrival = (node: string, value: Value) => findFirstArrivals(run).get(`${node} ${valueKey(value)}`)
  const findReceiptId = (node: string, value: Value) =>
    (findArrival(node, value)?.delivery ?? run.replicas.learned(value).get(node))?.id
  const deliveryTypes = new Set(
    run.events('learn').map((learn) => {
      const isFirst = run.replicas.learned(learn.value).get(learn.node) === learn
      const arrival = isFirst ? findArrival(learn.node, learn.value) : undefined
      return (arrival ?? run.triggerOf(learn).body)?.type
    }),
  )
  const requestsByReply = new Map(run.messages().map(({ reply, event }) => [reply, event.body]))
  const copies = run.messages().flatMap((sent) => {
    const { src, dest, body } = sent.event
    return findPayloadValues(body, written).flatMap((value) => {
      const receiverHadItFirst =
        (findReceiptId(dest, value) ?? Infinity) < (findReceiptId(src, value) ?? -Infinity)
      const request = requestsByReply.get(sent)
      const repeatsRequest = request !== undefined && containsValue(request, value)
      const looksLikeAck = repeatsRequest || body.type.endsWith('_ack') || receiverHadItFirst
      return looksLikeAck && !deliveryTypes.has(body.type) ? [] : { value, sent }
    })
  })
  return groupBy(copies, ({ value }) => value)
})

export function findSends(run: Run, value: Value): SentMessage[] {
  return (getSendsByValue(run).get(value) ?? []).map(({ sent }) => sent)
}

/** The fallback: sends of a value that leave the tree, or that repeat an earlier send over the same link. */
export function findDirectSends(run: Run, value: Value): SentMessage[] {
  const overlay = getReportedNeighbors(run)
  const usedLinks = new Set<string>()
  return findSends(run, value).filter(({ event: { src, dest }, isReply }) => {
    const isRepeat = usedLinks.has(`${src}>${dest}`)
    usedLinks.add(`${src}>${dest}`)
    return !isReply && (isRepeat || overlay.get(src)?.includes(dest) === false)
  })
}

/** Sends of a value to a node that already had it. */
export const findNeedlessSends = (run: Run, value: Value) =>
  findSends(run, value).filter(({ event }) => run.replicas.has(event.dest, value, event))

export const wasDelivered = (run: Run, value: Value, node: string) =>
  findSends(run, value).some(({ event, deliveries }) => event.dest === node && deliveries.length > 0)

const getAcksByValue = memoizePerRun((run) =>
  groupBy(run.messages({ type: 'broadcast_ack' }), ({ event }) => event.body.message),
)

export const listAcks = (run: Run, value: Value): SentMessage[] => getAcksByValue(run).get(value) ?? []

export const findAck = (run: Run, node: string, value: Value) =>
  listAcks(run, value).find(({ event }) => event.src === node)

export const listReceivers = (sends: SentMessage[]) => [...new Set(sends.map(({ event }) => event.dest))]
