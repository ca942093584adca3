import {
  customEncodingNote,
  describeReorderedRemoval,
  type Finding,
  fail,
  findPartitions,
  findReorderedRemoval,
  formatList,
  formatOccurrences,
  formatTime,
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
  type Step,
  step,
  usesCustomEncoding,
} from '#checks'
import {
  containsValue,
  type EventOf,
  type Operation,
  type SentMessage,
  type TraceEvent,
  type Value,
  valueKey,
} from '#trace'

const keyDoesNotExist = 20

/** `wasVisible` says whether the element was in the node's set when the request arrived. */
export type RemoveRequest = {
  operation: Operation
  value: Value
  arrival: EventOf<'deliver'>
  wasVisible: boolean
}

export function findRemoveRequests(run: Run, workload: SetWorkload): RemoveRequest[] {
  // Visibility is unknown if a read failed.
  if (run.trace.events.some(({ kind }) => kind === 'unreadable')) return []
  const history = getReplicaHistory(run)
  return run.index.operations.flatMap((operation): RemoveRequest[] => {
    const { request, sent, node } = operation
    const [arrival] = sent.deliveries
    if (request.type !== workload.removeType || arrival === undefined) return []
    const value = request[workload.valueField] as Value
    return [{ operation, value, arrival, wasVisible: history.hadValue(node, valueKey(value), arrival) }]
  })
}

/** A remove must succeed if the element is in the node's set, and fail with error 20 otherwise. */
export function checkRemoveReplies(run: Run, workload: SetWorkload): Finding {
  for (const { operation, value, arrival, wasVisible } of findRemoveRequests(run, workload)) {
    const { node, reply } = operation
    // If the reply was delayed, gossip may have changed the set in the meantime.
    if (reply === undefined || (reply.at > arrival.at && hasChanged(run, node, value, arrival))) continue
    const isRejected = reply.body.type === 'error' && reply.body.code === keyDoesNotExist
    if (isRejected !== wasVisible) continue
    return fail({
      reason: wasVisible ? 'valid-remove-rejected' : 'invalid-remove-accepted',
      message: wasVisible
        ? `${node} had ${formatValue(value)}, so removing it should succeed.`
        : `${node} didn't have ${formatValue(value)}, so removing it should fail with error ${keyDoesNotExist}.`,
      at: arrival.at,
      value,
      steps: [step.requested(operation, value), step.replied(operation, value)],
    })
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

/** A removed element that reappeared. `removalEvent` is its disappearance, or the ack of a merge with its tombstone. */
export type Resurrection = {
  node: string
  value: Value
  reappearance: EventOf<'learn'>
  removalEvent: TraceEvent
}

export function findResurrections(run: Run, workload: SetWorkload): Resurrection[] {
  const removalEvents = new Map<string, TraceEvent>()
  const tombstonesByAck = new Map<number, string[]>()
  for (const [key, removals] of getRemovalsByValue(run, workload)) {
    for (const { sent, node, request } of removals.filter(isAcknowledged)) {
      // A remove produces a `forget` event, but a merged tombstone may precede its element and produce none.
      if (request.type === workload.removeType) continue
      const ack = sent.reply?.deliveries[0]
      if (ack !== undefined)
        tombstonesByAck.set(ack.id, [...(tombstonesByAck.get(ack.id) ?? []), `${node} ${key}`])
    }
  }
  const resurrections: Resurrection[] = []
  for (const event of run.trace.events) {
    if (event.kind === 'deliver') {
      for (const key of tombstonesByAck.get(event.id) ?? [])
        if (!removalEvents.has(key)) removalEvents.set(key, event)
    } else if (event.kind === 'forget') {
      const key = `${event.node} ${valueKey(event.value)}`
      if (!removalEvents.has(key)) removalEvents.set(key, event)
    } else if (event.kind === 'learn') {
      const removalEvent = removalEvents.get(`${event.node} ${valueKey(event.value)}`)
      if (removalEvent !== undefined)
        resurrections.push({ node: event.node, value: event.value, reappearance: event, removalEvent })
    }
  }
  return resurrections
}

export function checkStaysRemoved(run: Run, workload: SetWorkload): Finding {
  const resurrections = findResurrections(run, workload)
  const [first] = resurrections
  if (first === undefined) return holds
  const { node, value, reappearance, removalEvent } = first
  const others =
    resurrections.length === 1 ? '' : ` This happened ${formatOccurrences(resurrections.length)}.`
  return fail({
    reason: removalEvent.kind === 'forget' ? 'element-resurrected' : 'tombstone-ignored',
    message: `${formatValue(value)} appeared on ${node} after it was removed. Removal must be permanent.${others}`,
    at: reappearance.at,
    value,
    steps: [
      step.event(
        removalEvent,
        `${node} ${removalEvent.kind === 'forget' ? 'removed' : 'acknowledged a tombstone for'} ${formatValue(value)}.`,
        value,
      ),
      ...explainResurrection(run, first),
    ],
  })
}

export function findResurrectingMessage(
  { trace, index }: Run,
  { reappearance }: Resurrection,
): SentMessage | undefined {
  const trigger = trace.events[reappearance.cause ?? -1]
  return trigger?.kind === 'deliver' ? index.sent[trigger.message] : undefined
}

function explainResurrection(run: Run, resurrection: Resurrection): Step[] {
  const message = findResurrectingMessage(run, resurrection)
  return [
    ...(message ? [step.received(message)] : []),
    step.cause(step.stateChanged(resurrection.reappearance)),
  ]
}

type StaleElement = { value: Value; removal: Operation; ackAt: number; deadline: number; holders: string[] }

/** Every live node must drop an element within `withinMs` of its removal or the last heal, whichever is later. */
export function checkRemovedEverywhere(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const { trace, index } = run
  const healedAt = lastHealTime(findPartitions(run)) ?? 0
  const history = getReplicaHistory(run)
  const stale: StaleElement[] = []
  let isAnyRemoved = false
  for (const [key, removals] of getRemovalsByValue(run, workload)) {
    const removal = removals.find(isAcknowledged)
    if (removal?.reply === undefined) continue
    isAnyRemoved = true
    const deadline = Math.max(healedAt, removal.reply.at, trace.plan.faultFreeAt ?? 0) + withinMs
    if (trace.plan.until < deadline) continue
    const holders = [...index.liveNodes].filter((node) =>
      history.spans(node, key).some(({ endEvent }) => endEvent === undefined || endEvent.at > deadline),
    )
    if (holders.length > 0)
      stale.push({ value: parseValueKey(key), removal, ackAt: removal.reply.at, deadline, holders })
  }
  const [first] = stale
  if (first === undefined)
    return isAnyRemoved ? holds : { kind: 'skipped', skipReason: 'Not checked: no removal was acknowledged.' }
  const { value, removal, ackAt, deadline, holders } = first
  const heal = trace.events.findLast((event) => event.kind === 'heal')
  const others =
    stale.length === 1 ? '' : ` This also affected ${pluralize(stale.length - 1, 'other element')}.`
  return fail({
    reason: 'removal-not-propagated',
    message: `${formatValue(value)} should be gone from every node by ${formatTime(deadline)}, but ${formatList(holders)} still had it.${others}`,
    at: deadline,
    value,
    actual: { nodes: holders, affectedValues: stale.length },
    steps: [
      step.requested(removal, value),
      heal && heal.at > ackAt && step.fault(heal),
      ...explainStaleElement(run, workload, first),
    ],
  })
}

function explainStaleElement(
  run: Run,
  workload: SetWorkload,
  { value, removal, ackAt, deadline, holders }: StaleElement,
): Step[] {
  const node = holders.includes(removal.node) ? removal.node : (holders[0] ?? '')
  const label = formatValue(value)
  const resurrection = findResurrections(run, workload).findLast(
    (found) => found.node === node && found.value === value,
  )
  if (resurrection !== undefined) return explainResurrection(run, resurrection)
  const notRemoved = step.missing(deadline, `${node} still hadn't removed ${label}.`, { node, value })
  if (node === removal.node) return [step.replied(removal, value), notRemoved]
  const received = run.index.serverMessages.filter(
    ({ event, deliveries }) => event.dest === node && event.at >= ackAt && deliveries.length > 0,
  )
  if (received.length > 0 && usesCustomEncoding(run))
    return [notRemoved, step.note(deadline, customEncodingNote)]
  const reordered = findReorderedRemoval(run, value, removal, node)
  if (reordered !== undefined) return describeReorderedRemoval(node, reordered)
  const mentions = received.filter(({ event }) => containsValue(event.body, value))
  const lastMention = mentions.findLast(({ event }) => event.at < deadline) ?? mentions[0]
  if (lastMention !== undefined) return [step.received(lastMention), notRemoved]
  const text = `${removal.node}'s removal never reached ${node}: no message that arrived afterward mentioned ${label}.`
  return [step.missing(deadline, text, { node: removal.node, link: { from: removal.node, to: node }, value })]
}
