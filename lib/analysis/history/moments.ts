// Reads a trace from start to end, and keeps the events that a table shows.

import { groupBy } from '../../common/collections.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { TableOptions } from '../../rules/grader/lesson.ts'
import { type Body, isClient, type Json, type Value } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { containsValue, type Operation, type SentMessage } from '../../simulator/trace/trace-index.ts'
import { formatStoreEntry } from '../../simulator/trace/writes.ts'
import { isAck } from '../propagation/traffic.ts'
import type { HistoryEntry, HistoryEvent, NodeState, RequestOutcome, SendFailure } from './history.ts'

/** An event, and the state of each node just after it, in the plan's order. */
export type HistoryMoment = { at: number; event: HistoryEvent; states: NodeState[] }

type StateChange = EventOf<'learn' | 'forget' | 'repeat'>

export const emptyState: NodeState = {
  isDown: false,
  entries: [],
  dropped: [],
  isOrigin: false,
  copies: 0,
  blocked: [],
}

/** The moments of a run that has replica state, including those of its startup. */
export function listMoments(run: Run, options: TableOptions): HistoryMoment[] {
  const states = new Map<string, NodeState>()
  const getState = (node: string) => states.get(node) ?? emptyState
  const update = (node: string, fields: Partial<NodeState>) =>
    states.set(node, { ...getState(node), ...fields })
  const has = (node: string, value: Value) => getState(node).entries.some(({ id }) => id === value)

  const changes = run
    .events('learn', 'forget', 'repeat')
    .filter(({ record }) => options.member === undefined || record?.node === options.member)
  const changesByCause = groupBy(changes, ({ cause, id }) => cause ?? id)
  const versions = listVersions(run)
  // Only a grow-only set's values can be followed in messages. Elsewhere, a message may name a value to remove it.
  const values =
    run.plan.replicas?.kind === 'value-set' ? [...new Set(changes.map(({ value }) => value))] : []
  const findValues = (body: Body) => values.filter((value) => containsValue(body, value))
  const blockedValues = new Map(run.nodes.map((node) => [node, new Set<Value>()]))
  const pickedMessages = options.pickMessages?.(run) ?? []

  function toEntry({ value: id, record }: StateChange): HistoryEntry {
    const value = record === undefined ? id : (record.value ?? record.state ?? null)
    return { id, value, version: versions.get(id) }
  }

  function applyChanges(cause: TraceEvent): HistoryEvent | undefined {
    const own = changesByCause.get(cause.id)
    if (own === undefined) return undefined
    const [{ node }] = own
    const before = getState(node)
    const gained = own.filter(({ kind }) => kind !== 'forget').map(toEntry)
    const dropped = own.filter(({ kind }) => kind === 'forget').map(toEntry)
    const kept = without(before.entries, dropped)
    const stillDropped = without(before.dropped, gained)
    update(node, { entries: [...kept, ...gained], dropped: [...stillDropped, ...dropped] })
    const message = cause.kind === 'deliver' && !isClient(cause.src) ? run.messageOf(cause).event : undefined
    return {
      kind: 'change',
      node,
      gained: gained.map(({ value }) => value),
      dropped: dropped.map(({ value }) => value),
      isReturn: stillDropped.length < before.dropped.length,
      keepsOthers: kept.length > 0,
      from: message?.src,
      via: options.messages === 'types' ? message?.body.type : undefined,
    }
  }

  function readRequest(event: EventOf<'deliver'>, hasChanged: boolean): HistoryEvent | undefined {
    const operation = run.requests().find(({ sent }) => sent.event.message === event.message)
    if (operation === undefined || isRoutine(operation, run)) return undefined
    const { client, node, request: body, reply } = operation
    const outcome = getOutcome(operation, hasChanged)
    if (isWrite(body)) update(node, { isOrigin: true })
    if (body.type === 'partition' || body.type === 'heal')
      update(node, { blocked: (body.blocked ?? []) as string[] })
    const quoted = options.replyField === undefined ? undefined : reply?.body[options.replyField]
    return { kind: 'request', client, node, body, outcome, quoted }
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
    return { kind: 'send', from, to, body, values: named, isReply: body.in_reply_to !== undefined, failure }
  }

  /** A partition or a crash drops every retry too, so only a value's first such drop for each receiver is told. */
  function readDrop(event: EventOf<'drop'>): HistoryEvent | undefined {
    const { src: from, dest: to, reason } = event
    const news = findValues(run.messageOf(event).event.body).filter(
      (value) => has(from, value) && !has(to, value) && !blockedValues.get(to)?.has(value),
    )
    if (news.length === 0) return undefined
    if (reason !== 'loss') for (const value of news) blockedValues.get(to)?.add(value)
    return { kind: 'drop', from, to, values: news, isFiltered: isFiltered(event) }
  }

  function readMessage(event: Extract<TraceEvent, { src: string }>, change: HistoryEvent | undefined) {
    if (isClient(event.dest)) return change
    if (event.kind === 'deliver') {
      if (isClient(event.src)) return readRequest(event, change !== undefined) ?? change
      if (options.countsCopies) return countCopy(event, change !== undefined) ?? change
    }
    if (isClient(event.src)) return change
    if (event.kind === 'send') return readSend(event)
    return event.kind === 'drop' ? readDrop(event) : change
  }

  function readFault(event: TraceEvent): HistoryEvent | undefined {
    if (event.kind === 'partition') return { kind: 'partition', sides: event.links.map(({ from }) => from) }
    if (event.kind === 'heal') return { kind: 'heal' }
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

  return run.trace.events.flatMap((traced) => {
    const change = applyChanges(traced)
    const event = 'src' in traced ? readMessage(traced, change) : (readFault(traced) ?? change)
    return event ? { at: traced.at, event, states: run.nodes.map(getState) } : []
  })
}

const isFiltered = ({ reason }: EventOf<'drop'>) => reason === 'filter' || reason === 'unhandled'

function findFailure({ deliveries, drops: [drop] }: SentMessage): SendFailure | undefined {
  if (drop === undefined || deliveries.length > 0) return undefined
  if (isFiltered(drop)) return 'discarded'
  return drop.reason === 'too-large' ? 'too-large' : 'lost'
}

function without(entries: HistoryEntry[], others: HistoryEntry[]): HistoryEntry[] {
  return entries.filter(({ id }) => !others.some((other) => other.id === id))
}

/** The value, element or delta that a client's request writes, if any. */
export function getWritten(body: Body): Json | undefined {
  return body.message ?? body.element ?? body.elements ?? body.value ?? body.delta
}

const isWrite = (body: Body) => getWritten(body) !== undefined

/** Setup and the final reads aren't part of the table. A read is, if its client also writes. */
function isRoutine({ client, request }: Operation, run: Run): boolean {
  if (client === 'c0') return true
  const alsoWrites = run.requests().some((other) => other.client === client && isWrite(other.request))
  return request.type === run.plan.observe?.request.type && !alsoWrites
}

function getOutcome({ request, reply }: Operation, hasChanged: boolean): RequestOutcome {
  if (reply === undefined) return 'no-reply'
  if (reply.body.type === 'error') return 'error'
  return isWrite(request) && !hasChanged ? 'no-change' : 'ok'
}

/** Maps each store entry to the timestamp or vector that its write was given, so an example's values must be distinct. */
function listVersions(run: Run): Map<Value, Json | undefined> {
  const writes = run.exchanges().filter(({ request }) => request.value !== undefined)
  return new Map(
    writes.map(({ request, reply }) => [
      formatStoreEntry(String(request.key), request.value ?? null),
      reply.ts ?? reply.vc,
    ]),
  )
}
