// Reads a trace from start to end, and keeps the events that a history shows.

import { uniqBy } from 'es-toolkit/array'
import { compareNaturally, groupBy } from '../../common/collections.ts'
import { memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import { Run } from '../../rules/checks/run.ts'
import { isLwwMode } from '../../rules/checks/store/write-order.ts'
import type { TableOptions } from '../../rules/grader/lesson.ts'
import { type Body, isClient, isWrite, type Json, type Value } from '../../simulator/protocol/message.ts'
import { type EntryVersions, type EventOf, isDiscard, type TraceEvent } from '../../simulator/trace/event.ts'
import { listUnreadKeys } from '../../simulator/trace/observed-keys.ts'
import { containsValue, type Operation, type SentMessage } from '../../simulator/trace/trace-index.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { healthAt } from '../propagation/propagation.ts'
import { isAck } from '../propagation/traffic.ts'
import { isUnreadable } from '../propagation/unreadable.ts'
import type { HistoryEntry, HistoryEvent, NodeState, RequestOutcome, SendFailure } from './history.ts'
import { belongsToSubject, type HistorySubject, type Observed } from './subject.ts'
import { createWriterClocks, showsWriterClocks } from './writer-clocks.ts'

/** An event, and the state of each node just after it, in the order of the columns. `id` is its trace event's, if it has one. */
export type HistoryMoment = { at: number; id?: number; event: HistoryEvent; states: NodeState[] }

/** What a history tells of its run. */
type MomentOptions = Pick<TableOptions, 'countsCopies' | 'messages' | 'replyField' | 'comparesSets'> & {
  /** The events to read, in any order. The causes of their changes are read too. */
  events: TraceEvent[]
  /** Simulated ms. Nothing later is told, not even a reply. */
  until: number
  subject: HistorySubject | undefined
  pickedMessages: SentMessage[]
  showsRequest(operation: Operation): boolean
  /** Gives each request its key and its reply. */
  spellsOutRequests?: true
  /** Gives a picked message's arrival a moment, even if it changes nothing. */
  showsArrivals?: true
}

export const emptyState: NodeState = {
  isDown: false,
  entries: [],
  dropped: [],
  isOrigin: false,
  copies: 0,
  blocked: [],
}

export const listColumns = memoizePerRun(({ trace }: NetworkView) =>
  trace.plan.nodes.toSorted(compareNaturally),
)

/** The moments of a run that has a replica model, including those of its startup. */
export function listMoments(network: NetworkView, options: MomentOptions): HistoryMoment[] {
  const { until, subject, pickedMessages } = options
  const isLww = isLwwMode(network)
  const clocks = showsWriterClocks(network) ? createWriterClocks(network) : undefined
  function toEntries(change: Observed & EntryVersions): HistoryEntry[] {
    const versions = isLww ? [clocks?.ofEntry(change.value)] : (change.siblingVersions ?? [change.version])
    return versions.map((version) => toEntry(change, version))
  }
  const run = new Run(network.trace, network.index)
  const nodes = listColumns(network)
  const states = new Map<string, NodeState>()
  const getState = (node: string) => states.get(node) ?? emptyState
  const update = (node: string, fields: Partial<NodeState>) =>
    states.set(node, { ...getState(node), ...fields })
  const has = (node: string, value: Value) => getState(node).entries.some(({ id }) => id === value)
  const hasEverHad = (node: string, value: Value, before: TraceEvent) =>
    (run.replicas.learned(value).get(node)?.id ?? Infinity) < before.id

  const events = options.events.filter(({ at }) => at <= until)
  const changes = events
    .filter((event) => 'value' in event)
    .filter(({ kind }) => kind !== 'restamp' || !isLww)
  const changesByCause = groupBy(changes, (change) => {
    const cause = run.trace.events[change.cause ?? -1]
    return cause?.at === change.at ? cause : change
  })
  const isFollowed = (change: Observed) => belongsToSubject(change, subject)
  const operations = new Map(run.requests().map((operation) => [operation.sent.event.message, operation]))
  // Only a grow-only set's values can be followed in messages. Elsewhere, a message may name a value to remove it.
  const values =
    run.plan.replicas?.kind === 'value-set'
      ? [...new Set(changes.filter(isFollowed).map(({ value }) => value))]
      : []
  const findValues = (body: Body) => values.filter((value) => containsValue(body, value))
  const blockedValues = new Map(run.nodes.map((node) => [node, new Set<Value>()]))

  function applyChanges(cause: TraceEvent): HistoryEvent | undefined {
    const own = changesByCause.get(cause)?.filter(isFollowed) ?? []
    if (own[0] === undefined) return undefined
    const [{ node }] = own
    const before = getState(node)
    const listEntries = (...kinds: TraceEvent['kind'][]) =>
      own.filter(({ kind }) => kinds.includes(kind)).flatMap(toEntries)
    const learned = listEntries('learn')
    const dropped = listEntries('forget')
    const restamped = listEntries('restamp')
    const kept = [...without(before.entries, [...dropped, ...restamped]), ...restamped]
    // Siblings with equal values and different vectors already have an entry each.
    const repeated = listEntries('repeat').flatMap(({ id }) => {
      const copies = [...kept, ...learned].filter((entry) => entry.id === id)
      return copies.length === 1 ? copies : []
    })
    const gained = [...learned, ...repeated]
    const stillDropped = without(before.dropped, gained)
    update(node, { entries: [...kept, ...gained], dropped: [...stillDropped, ...dropped] })
    const message = cause.kind === 'deliver' && !isClient(cause.src) ? run.messageOf(cause).event : undefined
    if (gained.length + dropped.length === 0)
      return { kind: 'restamp', node, entries: restamped, from: message?.src }
    return {
      kind: 'change',
      node,
      gained: uniqBy(gained, ({ id }) => id),
      dropped,
      isRepeat: own.every(({ kind }) => kind === 'repeat' || kind === 'restamp'),
      isReturn: stillDropped.length < before.dropped.length,
      keepsOthers: gained.every(({ key }) => key !== undefined && kept.some((other) => other.key === key)),
      from: message?.src,
      isPassedOn: gained.every(({ id }) => hasEverHad(message?.src ?? '', id, cause)),
      via: options.messages === 'types' ? message?.body.type : undefined,
    }
  }

  function readRequest(event: TraceEvent & { message: number }): HistoryEvent | undefined {
    const operation = operations.get(event.message)
    if (operation === undefined || !options.showsRequest(operation)) return undefined
    const { client, node, request: body, sent, invokedAt } = operation
    // A request to a crashed or paused node is told when it's sent, because it may never arrive.
    const isHeld = healthAt(network.propagation, node, invokedAt) !== 'up'
    if (event !== ((!isHeld && sent.deliveries[0]) || sent.event)) return undefined
    const reply = findReply(operation, until)
    const wasRead =
      !isHeld &&
      listUnreadKeys(body, run.plan).length === 0 &&
      !isUnreadable(network, node, event.at, event.id)
    const isIneffective = wasRead && isWrite(body) && !changesByCause.has(event)
    const hasCrashed = run.trace.end.kind === 'threw' && run.trace.end.at <= until
    const isWaiting = !hasCrashed && (operation.timedOutAt ?? Infinity) > until
    const outcome = getOutcome(reply, isIneffective, isWaiting)
    if (changesByCause.get(event)?.some((change) => change.kind === 'learn' && isFollowed(change)))
      update(node, { isOrigin: true })
    if (outcome === 'ok' && (body.type === 'partition' || body.type === 'heal'))
      update(node, {
        blocked: Array.isArray(body.blocked) ? body.blocked.filter((peer) => typeof peer === 'string') : [],
      })
    const request = { kind: 'request', client, node, body, outcome } as const
    if (options.spellsOutRequests)
      return { ...request, key: body.key, reply, clock: clocks?.ofWrite(operation) }
    return { ...request, quoted: options.replyField === undefined ? undefined : reply?.[options.replyField] }
  }

  function countCopy(event: EventOf<'deliver'>, hasChanged: boolean): HistoryEvent | undefined {
    const { body } = run.messageOf(event).event
    if (!hasChanged && (isAck(body) || findValues(body).length === 0)) return undefined
    const { copies, entries } = getState(event.dest)
    update(event.dest, { copies: copies + 1 })
    return hasChanged || entries.length === 0 ? undefined : { kind: 'duplicate' }
  }

  function readSend({ id, src: from, dest: to, body }: EventOf<'send'>): HistoryEvent | undefined {
    const picked = pickedMessages.find(({ event }) => event.id === id)
    if (!picked && options.messages !== 'all' && options.messages !== 'values') return undefined
    const named = findValues(body)
    if (!picked && options.messages === 'values' && named.length === 0) return undefined
    const failure = picked && findFailure(picked)
    const isReply = body.in_reply_to !== undefined
    const isDigest = options.comparesSets && named.length === 0 && !isAck(body)
    const setsMatch = isDigest ? values.every((value) => has(from, value) === has(to, value)) : undefined
    return { kind: 'send', from, to, body, values: named, isReply, failure, setsMatch }
  }

  /** A partition or a crash drops every retry too, so only a value's first such drop for each receiver is told. */
  function readDrop(event: EventOf<'drop'>): HistoryEvent | undefined {
    const { src: from, dest: to, reason } = event
    const message = run.messageOf(event)
    const news = values
      .filter((value) => has(from, value) && !has(to, value) && !blockedValues.get(to)?.has(value))
      .filter((value) => containsValue(message.event.body, value))
    if (news.length === 0) return undefined
    if (reason !== 'loss') for (const value of news) blockedValues.get(to)?.add(value)
    // A picked message's own row says that it was dropped.
    if (pickedMessages.includes(message)) return undefined
    return { kind: 'drop', from, to, values: news, failure: classifyDrop(event) }
  }

  function readMessage(event: Extract<TraceEvent, { src: string }>, change: HistoryEvent | undefined) {
    if (isClient(event.dest)) return change
    if (isClient(event.src)) return readRequest(event) ?? change
    if (event.kind === 'deliver' && options.countsCopies)
      return countCopy(event, change !== undefined) ?? change
    if (event.kind === 'send') return readSend(event)
    if (event.kind === 'deliver') return change ?? readArrival(event)
    return event.kind === 'drop' ? readDrop(event) : change
  }

  function readArrival(event: EventOf<'deliver'>): HistoryEvent | undefined {
    const message = run.messageOf(event)
    const { body } = message.event
    const isShown = options.showsArrivals && pickedMessages.includes(message) && !findFailure(message)
    return isShown ? { kind: 'arrival', from: event.src, to: event.dest, type: body.type } : undefined
  }

  /** Without these, the one receiver that a caption names would seem to be the only one. */
  function listOtherSends(send: EventOf<'send'>): HistoryEvent[] {
    if (options.messages === 'all' || options.messages === 'values') return []
    const {
      src: from,
      at,
      cause,
      body: { type },
    } = send
    const siblings = run
      .messages({ from })
      .filter(({ event }) => event.at === at && event.cause === cause && event.body.type === type)
    const picked = siblings.filter((message) => pickedMessages.includes(message)).map(({ event }) => event)
    const to = siblings
      .map(({ event }) => event.dest)
      .filter((node) => picked.every(({ dest }) => dest !== node))
    return picked.at(-1) === send && to.length > 0 ? [{ kind: 'other-sends', from, to, type }] : []
  }

  function readFault(event: TraceEvent): HistoryEvent | undefined {
    if (event.kind === 'partition') return { kind: 'partition', links: event.links }
    if (event.kind === 'heal') {
      const isLast = !network.partitions.some(({ from, to }) => from < event.at && event.at < to)
      return { kind: 'heal', isLast }
    }
    if (event.kind === 'clock') return { kind: 'clock', node: event.node, ms: event.stepMs }
    if ((event.kind === 'pause' || event.kind === 'resume') && !getState(event.node).isDown)
      return { kind: event.kind, node: event.node }
    if (event.kind === 'crash') {
      update(event.node, { ...emptyState, isDown: true })
      return { kind: 'crash', node: event.node }
    }
    if (event.kind === 'start' && event.isRestart) {
      update(event.node, { isDown: false })
      return { kind: 'restart', node: event.node }
    }
    return undefined
  }

  const inOrder = [...new Set([...events, ...changesByCause.keys()])].sort((a, b) => a.id - b.id)
  return inOrder.flatMap((traced) => {
    const change = applyChanges(traced)
    const event = 'src' in traced ? readMessage(traced, change) : (readFault(traced) ?? change)
    if (event === undefined) return []
    const { at, id } = traced
    const after = markUnreadable(nodes.map(getState), network, at, id)
    const others = traced.kind === 'send' && event.kind === 'send' ? listOtherSends(traced) : []
    return [event, ...others].map((told) => ({ at, id, event: told, states: after }))
  })
}

/** `states` just after the event `id`, or else at the end of the instant `at`. */
export function markUnreadable(
  states: NodeState[],
  network: NetworkView,
  at: number,
  id?: number,
): NodeState[] {
  return listColumns(network).map((node, column) => {
    const state = states[column] ?? emptyState
    return isUnreadable(network, node, at, id) ? { ...state, isUnreadable: true } : state
  })
}

export function toEntry({ value: id, record }: Observed, version?: Json): HistoryEntry {
  if (record === undefined) return { id, value: id }
  if (record.key === undefined) return { id, value: record.state ?? null, version: record.incarnation }
  return { id, value: record.value ?? null, key: String(record.key), version }
}

function classifyDrop({ reason }: EventOf<'drop'>): SendFailure {
  if (reason === 'filter' || reason === 'unhandled') return 'discarded'
  return reason === 'too-large' || reason === 'no-such-node' || reason === 'timed-out' ? reason : 'lost'
}

/** A node discards a message after its delivery. Any other drop counts only if no copy arrived. */
function findFailure({ deliveries, drops: [drop] }: SentMessage): SendFailure | undefined {
  return drop && (isDiscard(drop) || deliveries.length === 0) ? classifyDrop(drop) : undefined
}

function without(entries: HistoryEntry[], others: HistoryEntry[]): HistoryEntry[] {
  return entries.filter(({ id }) => !others.some((other) => other.id === id))
}

/** A crash can end the run between a reply's send and its delivery, so this doesn't wait for the delivery. */
function findReply({ sent, reply, timedOutAt }: Operation, until: number): Body | undefined {
  const send = sent.reply?.event
  if (send === undefined || send.at > until) return undefined
  return timedOutAt === undefined ? send.body : reply?.body
}

function getOutcome(reply: Body | undefined, isIneffective: boolean, isWaiting: boolean): RequestOutcome {
  if (reply === undefined) return isWaiting ? 'pending' : 'no-reply'
  if (reply.type === 'error') return 'error'
  return isIneffective ? 'no-change' : 'ok'
}
