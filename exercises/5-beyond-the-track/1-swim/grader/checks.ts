import {
  applyRule,
  fail,
  format,
  maxBy,
  memoizePerRun,
  type Run,
  type Step,
  skip,
  step,
  subjects,
  type Violation,
} from '#checks'
import { getMemberHistory, type MembershipEntry, membershipEntryAt, parseMembershipEntry } from '#gossip'
import type { EventOf, SentMessage } from '#trace'

// An observer is the node that owns a membership list. A finding's `value` selects the member to show in the chart.

export const suspicionMs = 10_000

/**
 * Allows 1 s for the ping, 10 s of suspicion, 3 s for dissemination and 18 s for some node to pick the crashed one.
 * The probability that none of 19 nodes picks it in that time is (18/19)^(19·18), about 10⁻⁸.
 */
export const dropWithinMs = 32_000

/**
 * Allows a few pings for a restarted node to learn that it was dropped, and 10 s for its refutation to spread. An update
 * reaches 20 nodes in about 3 s. After that, a node misses it with probability below 0.15 per second.
 */
export const rejoinWithinMs = 15_000

export const membership = { kind: 'membership', dropWithinMs, rejoinWithinMs } as const

/** Messages per node per second. A ping and its ack count as two. */
export const maxLoad = 5

/** The most nodes that a message may name: enough for the sender, the receiver, a ping target and four updates. */
const maxNodesPerMessage = 8

/** Each list must start with every node, and have at most one well-formed entry for each. Only the first failure is used. */
export function* hasValidLists(run: Run) {
  const countsByObserver = new Map<string, Map<string, number>>()
  const duplicates = new Map<string, Violation>()
  for (const event of run.trace.events) {
    if (event.kind === 'unreadable') yield failList(event, 'unreadable-state', event.detail)
    if (event.kind === 'crash') countsByObserver.delete(event.node)
    if (event.kind !== 'learn' && event.kind !== 'forget' && event.kind !== 'repeat') {
      // An update is a `learn` followed by a `forget`, so a duplicate counts only if it outlasts those events.
      yield* duplicates.values()
      continue
    }
    const { observer, member, state, incarnation } = parseMembershipEntry(event)
    if (!run.nodes.includes(member))
      yield failList(event, 'unknown-member', `${format.value(member)} is not a node`)
    if (state !== 'alive' && state !== 'suspect') {
      const detail = `${member} is ${format.value(state)}. Use "alive" or "suspect", and omit dropped nodes`
      yield failList(event, 'invalid-member-state', detail)
    }
    if (!Number.isInteger(incarnation))
      yield failList(event, 'invalid-incarnation', `${member}'s incarnation is not an integer`)
    const counts = countsByObserver.get(observer) ?? new Map<string, number>()
    const count = (counts.get(member) ?? 0) + (event.kind === 'forget' ? -1 : 1)
    countsByObserver.set(observer, counts.set(member, count))
    const pair = `${observer} ${member}`
    if (count <= 1) duplicates.delete(pair)
    else duplicates.set(pair, failList(event, 'duplicate-member', `${member} is listed twice`, member))
  }
  for (const member of run.nodes)
    for (const node of run.nodes.filter((observer) => !entryAt(run, observer, member, 0)))
      yield fail({
        reason: 'initial-member-missing',
        message: `${node}'s membership list should start with every node.`,
        value: member,
        steps: [step.missing(0, `${node} didn't list ${member}.`, { node })],
      })
}

function failList(
  event: MembershipEntry['event'] | EventOf<'unreadable'>,
  reason: string,
  detail: string,
  value?: string,
) {
  const steps = [step.event(event, `The workbench read ${event.node}'s list.`)]
  return fail({ reason, message: `${event.node}'s membership list is invalid: ${detail}.`, value, steps })
}

export function* keepsLiveNodes(run: Run) {
  const crashes = run.events('crash')
  for (const drop of getAllChanges(run)) {
    const { member, observer, state, at } = drop
    if (state !== 'dropped' || crashes.some((crash) => crash.node === member && crash.at <= at)) continue
    // The window includes any earlier suspicion whose timer could have caused the drop.
    const recent = getMemberHistory(run, member).filter(
      (entry) =>
        entry.observer === observer && entry.event.id < drop.event.id && entry.at >= at - 1.5 * suspicionMs,
    )
    const suspicions = recent.filter(({ state }) => state === 'suspect')
    const suspicion = suspicions.at(-1)
    const since = (suspicions[0]?.at ?? at) - suspicionMs / 2
    const pauses = run.events('pause', 'resume').filter(({ node }) => node === member)
    const refutation = suspicion && findRefutation(run, suspicion)
    yield fail({
      reason: 'live-member-dropped',
      nodes: [observer],
      message: `${observer} dropped ${member} from its list, but ${member} hadn't crashed. ${describeStateBefore(drop, suspicion)}`,
      value: member,
      steps: [
        ...pauses.filter((pause) => since <= pause.at && pause.at <= at).map(step.fault),
        refutation && refutation.at <= at && describeChange(run, refutation),
        ...recent.filter((entry) => entry.at > Math.max(0, since)).map((entry) => describeChange(run, entry)),
        step.cause(describeChange(run, drop)),
      ],
    })
  }
}

function describeStateBefore(
  { member, at, incarnation, event }: MembershipEntry,
  suspicion?: MembershipEntry,
) {
  const held = `${member} as ${event.record?.state} with incarnation ${incarnation}`
  if (suspicion === undefined || event.record?.state !== 'suspect') {
    const hadRefutation = suspicion && suspicion.incarnation < incarnation
    const refutationClause = hadRefutation ? 'had the refutation, and ' : ''
    return `Until then, it ${refutationClause}listed ${held}.`
  }
  const isEarly = at - suspicion.at < suspicionMs
  const suspectedMs = at - suspicion.at
  const reminder = isEarly ? ', but a suspect has 10 s to refute the suspicion' : ''
  return `It had listed ${held} for ${format.time(suspectedMs)}${reminder}.`
}

export function trustsReachableNodes(run: Run, onlyMember?: string) {
  const [suspicion] = findSuspicions(run, onlyMember)
  if (suspicion === undefined) return undefined
  const { member, observer, state } = suspicion
  const ping = findBlockedPing(run, suspicion)
  const verb = state === 'suspect' ? 'suspected' : state
  return fail({
    reason: 'reachable-member-suspected',
    nodes: [observer],
    message: `${observer} ${verb} ${member}, although ${member} was running and other nodes could reach it.`,
    value: member,
    steps: [ping && step.sent(ping), describeChange(run, suspicion)],
  })
}

export function* dropsCrashedNodes(run: Run) {
  // A node that never fully rejoined comes and goes after its next crash too, but the rejoin check explains why.
  const hasRejoined = applyRule(relistsRestartedNodes, run).kind !== 'fails'
  // A node that reappears may also miss the deadline, and its reappearance says why.
  if (hasRejoined) yield* staysDropped(run)
  yield* checkListsAfter(run, run.events('crash'), dropWithinMs)
  if (hasRejoined) yield* detectsByPinging(run)
}

function* staysDropped(run: Run) {
  for (const crash of run.events('crash')) {
    const member = crash.node
    const drops = new Map<string, MembershipEntry>()
    for (const entry of getMemberHistory(run, member).filter(({ event }) => event.id > crash.id)) {
      const { observer, state, incarnation, at } = entry
      if (findLastFault(run, member, at) !== crash) break
      const drop = drops.get(observer)
      if (state === 'dropped') drops.set(observer, entry)
      else drops.delete(observer)
      // A refutation from before the crash may still be spreading, and a restarted observer lists every node.
      if (!drop || incarnation > drop.incarnation || (findLastFault(run, observer, at)?.at ?? 0) > drop.at)
        continue
      yield fail({
        reason: 'crashed-member-reappeared',
        nodes: [observer],
        message:
          `${observer} dropped the crashed ${member}, and then listed it again without a higher incarnation. ` +
          `${member} hadn't restarted.`,
        value: member,
        steps: [
          step.fault(crash),
          step.decisive(describeChange(run, drop)),
          step.cause(describeChange(run, entry)),
        ],
      })
    }
  }
}

/** How long before a crash the ping that detects it may have been sent. */
const pingInFlightMs = 1000

/**
 * Rules out two designs that meet the deadlines without SWIM: hiding suspicions, which makes indirect pings unnecessary,
 * and timing out gossiped heartbeats. Loss and stalls cause suspicions of their own, so runs with those are exempt.
 */
function* detectsByPinging(run: Run) {
  if (run.events('pause').length > 0 || run.messages({ droppedBy: 'loss' }).length > 0) return
  // In real time, lists are polled, so the first suspicion that the workbench sees may be secondhand.
  const isPolled = run.events('learn').some(({ observedAt }) => observedAt !== undefined)
  for (const crash of run.events('crash')) {
    const member = crash.node
    const first = findSuspicions(run, member).find(({ event }) => event.id > crash.id)
    if (!first || findLastFault(run, member, first.at) !== crash) continue
    // Gossip may still be spreading a suspicion from before the crash.
    const isTrusted = (node: string) => entryAt(run, node, member, crash.at)?.state === 'alive'
    if (!run.nodes.filter((node) => findLastFault(run, node, crash.at)?.kind !== 'crash').every(isTrusted))
      continue
    const { observer, state, event } = first
    const blame = (reason: string, message: string) =>
      fail({
        reason,
        message,
        nodes: [observer],
        value: member,
        steps: [step.fault(crash), step.cause(describeChange(run, first))],
      })
    if (state === 'dropped')
      yield blame(
        'dropped-without-suspicion',
        `${observer} dropped ${member}, but no node had listed it as "suspect" since it crashed. ` +
          'A list must show a suspect for 10 s before the drop.',
      )
    const hasPinged = run
      .messages({ from: observer, to: member })
      .some((sent) => sent.event.at >= crash.at - pingInFlightMs && sent.event.id < event.id)
    if (!hasPinged && !isPolled)
      yield blame(
        'suspected-without-ping',
        `${observer} was the first node to suspect ${member}, but it had sent ${member} nothing since the crash. ` +
          'A suspicion must start with a ping that gets no ack.',
      )
  }
}

const getStartsAndCrashes = memoizePerRun((run) => run.events('crash', 'start'))

/** The node's latest crash or restart. */
const findLastFault = (run: Run, node: string, at: number) =>
  getStartsAndCrashes(run).findLast((fault) => fault.node === node && fault.at <= at && fault.at > 0)

export const restartsAfterSuspicion = subjects.define(
  'no node restarted after it was suspected or dropped',
  (run) =>
    getStartsAndCrashes(run).some(
      ({ kind, node, at }) =>
        kind === 'start' && at > 0 && findSuspicions(run, node).some((suspicion) => suspicion.at < at),
    ),
)

export function relistsRestartedNodes(run: Run) {
  const restarts = run.events('start').filter(({ isRestart }) => isRestart)
  return checkListsAfter(run, restarts, rejoinWithinMs)
}

/** Every other node's list must reflect each fault within the deadline, and until that node next crashes or restarts. */
function* checkListsAfter(run: Run, faults: EventOf<'crash' | 'start'>[], withinMs: number) {
  if (faults.length === 0) yield skip('no crashed node was dropped or restarted')
  for (const fault of faults) {
    const member = fault.node
    const isDown = fault.kind === 'crash'
    const next = getStartsAndCrashes(run).find(({ node, id }) => node === member && id > fault.id)
    const from = fault.at + withinMs
    const to = next?.at ?? run.endsAt
    // A node that is down has no list. When it restarts, it gets as long as the others had.
    const isExcused = (observer: string, at: number) => {
      const own = findLastFault(run, observer, at)
      return own !== undefined && (own.kind === 'crash' || at < own.at + withinMs)
    }
    const isWrong = ({ observer, state, at }: MembershipEntry) =>
      observer !== member && (state === 'dropped') !== isDown && !isExcused(observer, Math.max(from, at))
    const late = run.nodes.flatMap((observer) => entryAt(run, observer, member, from) ?? []).filter(isWrong)
    const first = late[0] ?? getMemberHistory(run, member).find((entry) => entry.at > from && isWrong(entry))
    const at = Math.max(from, first?.at ?? to)
    if (first === undefined || at >= to) continue
    const node = first.observer
    const observers = late.length === 0 ? node : format.list(late.map(({ observer }) => observer))
    const ownEntry = !isDown && entryAt(run, member, member, at)
    const [expected, detail] = isDown ? ['dropped', 'still listed'] : ['listed', "didn't list"]
    const isStuck = isStuckSuspicion(run, first, at)
    const duration = isStuck ? ` as suspect, after ${format.time(at - first.at)}` : ''
    yield fail({
      reason: isDown ? 'crashed-member-listed' : 'restarted-member-missing',
      message: `${member} should be ${expected} by every node from ${format.time(from)} on, but ${observers} ${detail} it.`,
      at,
      value: member,
      steps: [
        step.fault(fault),
        ...(fault.kind === 'crash' ? explainUndetectedCrash(run, fault, node, at) : []),
        ...(isStuck ? explainStuckSuspicion(run, first, at) : [first.at > 0 && describeChange(run, first)]),
        ownEntry &&
          step.note(at, `${member}'s own incarnation was ${ownEntry.incarnation}.`, { node: member }),
        step.missing(at, `${node} ${detail} ${member}${duration}.`, { node }),
      ],
    })
  }
}

/** Shows how far the detection of a crash had gotten by `until`: a probe, a suspicion or a drop by another node. */
function* explainUndetectedCrash(run: Run, crash: EventOf<'crash'>, observer: string, until: number) {
  const member = crash.node
  const blameObserver = (text: string) => step.cause(step.missing(until, text, { node: observer }))
  const detections = findSuspicions(run, member)
    .filter((entry) => entry.observer !== member && entry.at <= until)
    // A suspicion from before the crash counts if it was still in effect.
    .filter((entry) => entry.at >= crash.at || entry === entryAt(run, entry.observer, member, crash.at))
  if (detections.length === 0) {
    yield* describeFirstProbe(run, crash, until)
    yield blameObserver(
      `No node suspected ${member} in the ${format.time(until - crash.at)} after its crash.`,
    )
    return
  }
  const own = detections.find((entry) => entry.observer === observer)
  // The caller shows the observer's latest entry.
  for (const entry of new Set([detections[0], detections.find(({ state }) => state === 'dropped'), own]))
    if (entry && entry !== entryAt(run, observer, member, until)) yield describeChange(run, entry)
  if (own === undefined) yield blameObserver(`${observer} never suspected ${member} after its crash.`)
}

/** Whether the entry is a suspicion that never ran out, although another one in the run did. */
function isStuckSuspicion(run: Run, { state, at }: MembershipEntry, until: number): boolean {
  const isOverdue = state === 'suspect' && until - at > 2 * suspicionMs
  return isOverdue && getAllChanges(run).some((entry) => entry.state === 'dropped')
}

/** Shows where the suspicion came from, any outdated news that followed it, and the crashes of the peers behind those. */
function* explainStuckSuspicion(run: Run, suspicion: MembershipEntry, until: number): Generator<Step> {
  const { observer, member, event } = suspicion
  const blame = (cause: Step): Step => ({ ...step.cause(cause), isSelfContained: true })
  const suspected = describeChange(run, suspicion)
  const [stale] = listStaleDeliveries(run, suspicion).filter(({ delivery }) => delivery.at <= until)
  yield stale ? step.decisive(suspected) : blame(suspected)
  if (stale) {
    const { delivery, type, view } = stale
    const text =
      `${observer} received ${format.type(type)} from ${delivery.src}, which still listed ` +
      `${delivery.src === member ? 'itself' : member} as alive with incarnation ${view.incarnation}.`
    yield blame(step.event(delivery, text))
  } else {
    // The next suspicion may have replaced this one's timer.
    const next = getAllChanges(run).find(
      (entry) => entry.observer === observer && entry.state === 'suspect' && entry.event.id > event.id,
    )
    if (next && next.at < suspicion.at + suspicionMs) yield describeChange(run, next)
  }
  const peers = [run.triggerOf(event).from, stale?.delivery.src].filter((peer) => peer !== member)
  for (const crash of run.events('crash'))
    if (peers.includes(crash.node) && crash.id > event.id && crash.at <= until) yield step.fault(crash)
}

type StaleDelivery = { delivery: EventOf<'deliver'>; type: string; view: MembershipEntry }

/**
 * The messages that reached the observer after its suspicion, from nodes that listed the member as alive without a higher
 * incarnation. Programs choose their message format, so this goes by the sender's list, if the message names the member.
 */
function listStaleDeliveries(
  run: Run,
  { observer, member, incarnation, event }: MembershipEntry,
): StaleDelivery[] {
  const history = getMemberHistory(run, member)
  return run
    .messages({ to: observer })
    .flatMap(({ event: send, deliveries: [delivery], drops }) => {
      if (delivery === undefined || delivery.id < event.id || drops.length > 0) return []
      // A list is read after a handler has run, so the handler's changes follow its messages in the trace.
      const view = history.findLast(
        (entry) => entry.observer === send.src && (entry.event.id < send.id || entry.cause === send.cause),
      )
      const isStale = view?.state === 'alive' && view.incarnation <= incarnation
      const isAboutMember = send.src === member || JSON.stringify(send.body).includes(`"${member}"`)
      return isStale && isAboutMember ? { delivery, type: send.body.type, view } : []
    })
    .sort((a, b) => a.delivery.id - b.delivery.id)
}

/** The first request to the crashed member, and what a peer did when the sender then named that member to it. */
function* describeFirstProbe(run: Run, { node: member, at }: EventOf<'crash'>, until: number) {
  const probe = run.forwards({ to: member }).find(({ event }) => event.at >= at)?.event
  if (probe === undefined || probe.at > until) {
    yield step.note(until, `No node sent ${member} a request after its crash.`)
    return
  }
  yield step.event(probe, `${probe.src} sent ${format.type(probe.body.type)} to ${member}, which was down.`)
  // A probe, with its indirect pings, ends within a second.
  const during = run
    .messages()
    .filter(({ event }) => event.id > probe.id && event.at < probe.at + 1000 && event.at <= until)
  const request = during
    .filter(({ event, deliveries }) => event.src === probe.src && event.dest !== member && deliveries[0])
    // Only top-level fields count, because piggybacked entries name every member.
    .find(({ event }) => Object.values(event.body).includes(member))
  if (request === undefined) return
  const { dest: helper, body } = request.event
  yield step.event(request.event, `${probe.src} sent ${format.type(body.type)} about ${member} to ${helper}.`)
  const relayed = during.find(({ event }) => event.cause === request.deliveries[0]?.id)
  for (const event of new Set([relayed?.event, request.reply?.event]))
    if (event)
      yield step.event(event, `${helper} then sent ${format.type(event.body.type)} to ${event.dest}.`)
}

export function* limitsLoad(run: Run) {
  const load = measureLoad(run)
  if (load <= maxLoad) return
  const busiest = maxBy(run.nodes, (from) => run.messages({ from, since: 0 }).length) as string
  const sent = run.messages({ from: busiest, since: 0 }).map(({ event }) => event)
  const text = `${busiest} had sent ${format.count(sent.length, 'message')}, the most of any node.`
  const cluster = format.count(run.nodes.length, 'node')
  const traffic = format.count(run.messages({ since: 0 }).length, 'message')
  const duration = format.time(run.trace.end.at)
  const rate = format.number(Math.floor(load * 10) / 10)
  yield fail({
    reason: 'load-too-high',
    message:
      `${cluster} sent ${traffic} in ${duration} without any faults: at least ${rate} per node per second. ` +
      `The limit is ${maxLoad}.`,
    expected: maxLoad,
    actual: load,
    counted: { noun: 'message', messages: run.messages({ since: 0 }) },
    steps: sent.slice(-1).map((last) => step.event(last, text)),
  })
}

/** Rounds the duration up, because a program may send at both the start and the end of the run. */
const measureLoad = (run: Run) =>
  run.messages({ since: 0 }).length / run.nodes.length / Math.ceil(run.plan.until / 1000)

const countMentionedNodes = ({ event }: SentMessage) =>
  new Set(JSON.stringify(event.body).match(/\bn\d+\b/g)).size

export const mentionedNodes = subjects.all(
  subjects.define(
    `no cluster had over ${maxNodesPerMessage} nodes`,
    (run) => run.nodes.length > maxNodesPerMessage,
  ),
  subjects.define('no message named a node by its ID, such as "n1"', (run) =>
    run.messages().some((sent) => countMentionedNodes(sent) > 0),
  ),
)

export function* limitsMessageSize(run: Run) {
  for (const sent of run.messages()) {
    const nodeCount = countMentionedNodes(sent)
    if (nodeCount <= maxNodesPerMessage) continue
    yield fail({
      reason: 'message-too-large',
      message: `A message from ${sent.event.src} mentions ${nodeCount} nodes. The limit is ${maxNodesPerMessage}.`,
      expected: maxNodesPerMessage,
      actual: nodeCount,
      steps: [step.sent(sent)],
    })
  }
}

/** Every change to any membership list, in time order. */
export const getAllChanges = memoizePerRun((run) =>
  run.nodes.flatMap((member) => getMemberHistory(run, member)).sort((a, b) => a.at - b.at),
)

/** The changes that suspect or drop this member, or any member. */
export const findSuspicions = (run: Run, member?: string) =>
  (member ? getMemberHistory(run, member) : getAllChanges(run)).filter(({ state }) => state !== 'alive')

export const entryAt = (run: Run, observer: string, member: string, at: number) =>
  membershipEntryAt(getMemberHistory(run, member), observer, at)

/** The first time that the member raised its own incarnation past that of this entry. */
export const findRefutation = (run: Run, { member, incarnation }: MembershipEntry) =>
  getMemberHistory(run, member).find((entry) => entry.observer === member && entry.incarnation > incarnation)

/** The observer's last message to the member that a partition dropped before this suspicion. */
export const findBlockedPing = (run: Run, { observer, member, at }: MembershipEntry) =>
  run.messages({ from: observer, to: member, droppedBy: 'partition' }).findLast(({ event }) => event.at < at)

function describeChange(run: Run, { observer, member, state, incarnation, event }: MembershipEntry): Step {
  const { from, body } = run.triggerOf(event)
  const trigger = body ? ` after ${format.type(body.type)} from ${from}` : ''
  const target = member === observer ? 'itself' : member
  const action =
    state === 'dropped' ? `dropped ${target}` : `listed ${target} as ${state} with incarnation ${incarnation}`
  return step.event(event, `${observer} ${action}${trigger}.`)
}
