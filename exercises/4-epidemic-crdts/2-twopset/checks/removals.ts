import {
  activePartitionAt,
  customEncodingNote,
  describeReorderedRemoval,
  type Finding,
  findPartitions,
  findReorderedRemoval,
  formatList,
  formatOccurrences,
  formatTime,
  formatType,
  formatValue,
  getRemovalsByValue,
  getReplicaHistory,
  holds,
  isAcknowledged,
  lastHealTime,
  parseValueKey,
  pluralize,
  type Run,
  type SetWorkload,
  usesCustomEncoding,
} from '#checks'
import {
  type Body,
  containsValue,
  type EventOf,
  type Operation,
  type TraceEvent,
  type Value,
  valueKey,
} from '#trace'

/** Error 20: the key, here the element, does not exist. */
const absent = 20

/** A client's removal of an element, whether the node showed it as the request came, and what it answered. */
export type RemoveRequest = {
  operation: Operation
  value: Value
  arrival: EventOf<'deliver'>
  wasVisible: boolean
}

export function findRemoveRequests(run: Run, workload: SetWorkload): RemoveRequest[] {
  // Nobody knows what a node shows that can't be read.
  if (run.trace.events.some(({ kind }) => kind === 'unreadable')) return []
  const knowing = getReplicaHistory(run)
  return run.index.operations.flatMap((operation): RemoveRequest[] => {
    const { request, sent, node } = operation
    const [arrival] = sent.deliveries
    if (request.type !== workload.remove || arrival === undefined) return []
    const value = request[workload.field] as Value
    return [{ operation, value, arrival, wasVisible: knowing.hadValue(node, valueKey(value), arrival) }]
  })
}

/** What a node shows can be removed from it; what it does not show is answered with error 20. */
export function checkRemoveReplies(run: Run, workload: SetWorkload): Finding {
  for (const { operation, value, arrival, wasVisible } of findRemoveRequests(run, workload)) {
    const { client, node, reply, request } = operation
    const expected = wasVisible ? `"${request.type}_ok"` : `error ${absent}`
    const asked = `At ${formatTime(arrival.at)} ${node} ${wasVisible ? 'showed' : 'did not show'} ${formatValue(value)}, and ${client} asked it to remove it. It should answer ${expected}`
    // Between an arrival and an answer that is given later others may have their say.
    if (reply === undefined || (reply.at > arrival.at && hasChanged(run, node, value, arrival))) continue
    const { type, code, text } = reply.body
    const isRefused = type === 'error' && code === absent
    if (isRefused !== wasVisible) continue
    return {
      kind: 'fails',
      at: arrival.at,
      message: `${asked}; it answered ${type === 'error' ? `error ${absent}: ${formatValue(text)}` : formatValue(type)}.`,
    }
  }
  return holds
}

function hasChanged({ trace }: Run, node: string, value: Value, { id }: { id: number }): boolean {
  return trace.events.some(
    (event) =>
      (event.kind === 'learn' || event.kind === 'forget') &&
      event.node === node &&
      event.value === value &&
      event.id > id &&
      event.cause !== id,
  )
}

/** A node that showed an element it should never show again; `gone` is what should have put an end to it. */
export type Resurrection = {
  node: string
  value: Value
  reappearance: EventOf<'learn'>
  removalEvent: TraceEvent
}

/** Elements that a node showed though it had stopped showing them, or had itself acknowledged that they are removed. */
export function findResurrections(run: Run, workload: SetWorkload): Resurrection[] {
  const { trace, index } = run
  const gone = new Map<string, TraceEvent>()
  const acknowledged = new Map<number, string[]>()
  for (const [key, removals] of getRemovalsByValue(run, workload)) {
    for (const { reply, node, request } of removals.filter(isAcknowledged)) {
      // What a client removes it has seen vanish; a merge may bring a tombstone of what is not there yet.
      if (request.type === workload.remove) continue
      const sent = index.sent.find(({ event }) => event.body === reply?.body)
      const [told] = sent?.deliveries ?? []
      if (told !== undefined)
        acknowledged.set(told.id, [...(acknowledged.get(told.id) ?? []), `${node} ${key}`])
    }
  }
  const returns: Resurrection[] = []
  for (const event of trace.events) {
    if (event.kind === 'deliver') {
      for (const key of acknowledged.get(event.id) ?? []) if (!gone.has(key)) gone.set(key, event)
    } else if (event.kind === 'forget') {
      const key = `${event.node} ${valueKey(event.value)}`
      if (!gone.has(key)) gone.set(key, event)
    } else if (event.kind === 'learn') {
      const before = gone.get(`${event.node} ${valueKey(event.value)}`)
      if (before !== undefined)
        returns.push({ node: event.node, value: event.value, reappearance: event, removalEvent: before })
    }
  }
  return returns
}

/** What is removed at a node is removed for good: no node shows an element again. */
export function checkStaysRemoved(run: Run, workload: SetWorkload): Finding {
  const returns = findResurrections(run, workload)
  const [first] = returns
  if (first === undefined) return holds
  const { node, value, reappearance, removalEvent } = first
  const others =
    returns.length === 1 ? '' : ` (The same happened ${formatOccurrences(returns.length - 1)} more.)`
  const since = removalEvent.kind === 'forget' ? 'no longer showed' : 'had acknowledged the removal of'
  return {
    kind: 'fails',
    at: reappearance.at,
    message: `At ${formatTime(removalEvent.at)} ${node} ${since} ${formatValue(value)}; at ${formatTime(reappearance.at)} it showed it${removalEvent.kind === 'forget' ? ' again' : ''}. An element once removed never comes back.${others}`,
    chain: broughtBack(run, first),
  }
}

/** By whose message an element came back; undefined where no message did it. */
export function findResurrectingMessage(
  { trace, index }: Run,
  { reappearance }: Resurrection,
): { src: string; body: Body } | undefined {
  const trigger = trace.events[reappearance.cause ?? -1]
  const body = trigger?.kind === 'deliver' ? index.sent[trigger.message]?.event.body : undefined
  return trigger?.kind === 'deliver' && body !== undefined ? { src: trigger.src, body } : undefined
}

function broughtBack(run: Run, back: Resurrection): string[] {
  const bringer = findResurrectingMessage(run, back)
  if (bringer === undefined) return []
  return [
    `It came back to ${back.node} at ${formatTime(back.reappearance.at)}, when it got ${formatType(bringer.body.type)} from ${bringer.src}: ${formatValue(bringer.body)}.`,
  ]
}

type Kept = { value: Value; removal: Operation; ackAt: number; deadline: number; showing: string[] }

/** So long after its removal was acknowledged, or after the last heal, no live node shows an element any more. */
export function checkRemovedEverywhere(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const { trace, index } = run
  const healedAt = lastHealTime(findPartitions(run)) ?? 0
  const knowing = getReplicaHistory(run)
  const kept: Kept[] = []
  let isAnyRemoved = false
  for (const [key, removals] of getRemovalsByValue(run, workload)) {
    const removal = removals.find(isAcknowledged)
    if (removal?.reply === undefined) continue
    isAnyRemoved = true
    const deadline = Math.max(healedAt, removal.reply.at, trace.plan.calmAt ?? 0) + withinMs
    if (trace.plan.until < deadline) continue
    const showing = [...index.liveNodes].filter((node) =>
      knowing.spans(node, key).some(({ to }) => to === undefined || to.at > deadline),
    )
    if (showing.length > 0)
      kept.push({ value: parseValueKey(key), removal, ackAt: removal.reply.at, deadline, showing })
  }
  const [first] = kept
  if (first === undefined) return isAnyRemoved ? holds : { kind: 'idle', why: nothingRemoved }
  const { value, removal, ackAt, deadline, showing } = first
  const cut = activePartitionAt(findPartitions(run), ackAt)
  const during = cut === undefined ? '' : `, while the partition "${cut.name}" stood`
  const heal = healedAt === 0 ? '' : ` The last partition healed at ${formatTime(healedAt)}.`
  const others = kept.length === 1 ? '' : ` (And ${pluralize(kept.length - 1, 'other element')} likewise.)`
  return {
    kind: 'fails',
    at: deadline,
    message: `${removal.node} acknowledged the removal of ${formatValue(value)} at ${formatTime(ackAt)}${during}.${heal} From ${formatTime(deadline)} on no node should show it; ${formatList(showing)} did.${others}`,
    chain: whyKept(run, workload, first, showing[0] ?? ''),
  }
}

/** What a node that still shows an element was told of it after its removal. */
function whyKept(run: Run, workload: SetWorkload, { value, removal, ackAt }: Kept, node: string): string[] {
  const since = run.index.serverMessages.flatMap(({ event, deliveries }) => {
    const [arrival] = deliveries
    return event.dest === node && event.at >= ackAt && arrival !== undefined ? [event] : []
  })
  const naming = since.filter(({ body }) => containsValue(body, value))
  const last = naming.at(-1)
  const asked = `${removal.client} had it removed with ${formatType(removal.request.type)} at ${removal.node}.`
  const returned = findResurrections(run, workload).findLast(
    (one) => one.node === node && one.value === value,
  )
  if (returned !== undefined) return [asked, ...broughtBack(run, returned)]
  if (node === removal.node) return [asked]
  if (since.length > 0 && usesCustomEncoding(run)) return [asked, customEncodingNote]
  const overtaken = findReorderedRemoval(run, value, removal, node)
  if (overtaken !== undefined) return [asked, describeReorderedRemoval(node, overtaken)]
  return last === undefined
    ? [asked, nothingNamed(since.length, node, value)]
    : [
        asked,
        `After that ${pluralize(naming.length, 'message')} that reached ${node} named ${formatValue(value)}, the last ${formatType(last.body.type)} from ${last.src} at ${formatTime(last.at)}: ${formatValue(last.body)}.`,
      ]
}

function nothingNamed(came: number, node: string, value: Value): string {
  if (came === 0) return `No message reached ${node} after that.`
  const which =
    came === 1 ? 'The one message that reached' : `None of the ${pluralize(came, 'message')} that reached`
  return `${which} ${node} after that ${came === 1 ? 'did not name' : 'named'} ${formatValue(value)}.`
}

const nothingRemoved = 'Not judged: no removal was acknowledged.'
