import {
  customEncodingNote,
  describeDeliveryOutcome,
  explainStall,
  type Finding,
  findPartitions,
  formatList,
  formatTime,
  formatValue,
  holds,
  lastHealTime,
  pluralize,
  type Run,
  usesCustomEncoding,
} from '#checks'
import { containsValue, type Json, valueKey } from '#trace'
import type { Brought } from './entries.ts'
import { compareEntries, entryText } from './entry-order.ts'
import { causeOf, origin, Showing } from './shown-entries.ts'

/** So long after the last change, or the last heal, every node holds the entry of each key that wins, and keeps it. */
export function allHoldTheLatest(run: Run, withinMs: number): Finding {
  const { trace, index } = run
  const showing = new Showing(run)
  const { all, keys } = showing.entries
  const changedAt = Math.max(0, ...all.map(({ answered }) => answered.at))
  const healedAt = lastHealTime(findPartitions(run)) ?? 0
  const deadline = Math.max(changedAt, healedAt) + withinMs
  if (trace.plan.until < deadline) return { kind: 'idle', why: endsBefore }
  const dueAt = trace.events.find(({ at }) => at > deadline) ?? { id: trace.events.length }
  const wrong = keys.flatMap((key) => {
    const [winner] = showing.entries.ofKey(key).sort((a, b) => compareEntries(b.entry, a.entry))
    if (winner === undefined) return []
    const others = trace.plan.nodes.filter((node) =>
      [dueAt, { id: trace.events.length }].some((when) => showing.at(node, key, when) !== winner),
    )
    return others.length === 0 ? [] : [{ key, winner, others }]
  })
  const [first] = wrong
  if (first === undefined) return all.length === 0 ? { kind: 'idle', why: nothingTaken } : holds
  const { key, winner, others } = first
  const since = healedAt > changedAt ? 'the last partition healed' : 'the last change was acknowledged'
  const held = new Map<string, string[]>()
  for (const node of others) {
    const text = heldBy(showing.at(node, key, dueAt) ?? showing.at(node, key, { id: trace.events.length }))
    held.set(text, [...(held.get(text) ?? []), node])
  }
  const instead = [...held].map(
    ([text, nodes]) => `${formatList(nodes)} ${nodes.length === 1 ? 'holds' : 'hold'} ${text}`,
  )
  const likewise = wrong.length === 1 ? '' : ` (And ${pluralize(wrong.length - 1, 'other key')} likewise.)`
  return {
    kind: 'fails',
    at: deadline,
    message: `${formatTime(withinMs)} after ${since}, at ${formatTime(deadline)}, every node should hold ${formatValue(key)} as ${entryText(winner.entry)}, which wins over all others; ${instead.join('; ')}.${likewise}`,
    chain: [origin(winner), ...explain({ trace, index }, showing, winner, others[0] ?? '')],
  }
}

function heldBy(brought: Brought | undefined): string {
  return brought === undefined ? 'nothing' : entryText(brought.entry)
}

/** What became of the winner on its way to a node that does not hold it. */
function explain(run: Run, showing: Showing, winner: Brought, node: string): string[] {
  const { key } = winner
  const shown = showing.of(node, key)
  const place = shown.findLastIndex(({ brought }) => brought === winner)
  const [once, next] = [shown[place], shown[place + 1]]
  if (once !== undefined && next !== undefined) {
    return [
      `${node} held it from ${formatTime(once.from.at)} on, and put ${entryText(next.brought.entry)} in its place at ${formatTime(next.from.at)}.`,
      ...causeOf(run, next.from),
    ]
  }
  const mark = markOf(winner.entry.value)
  if (mark === undefined || node === winner.at) return [`${node} never held it.`]
  const sends = run.index.serverMessages.filter(
    ({ event }) => event.dest === node && containsValue(event.body, mark),
  )
  const last = sends.at(-1)
  if (last !== undefined) return [describeDeliveryOutcome(last, mark, sends.length)]
  const holders = run.trace.plan.nodes.filter(
    (other) => other !== node && showing.at(other, key, atEnd(run)) === winner,
  )
  // What a message holds besides can be told only where every value has a mark.
  const isMarked = showing.entries.all.every(({ entry }) => markOf(entry.value) !== undefined)
  const marked = asMarks(run, showing)
  if (usesCustomEncoding(marked))
    return [`${node} never held it; at the end ${formatList(holders)} did.`, customEncodingNote]
  const ways = isMarked
    ? holders.map((from) => explainStall({ run: marked, value: mark, from, to: node }))
    : []
  return [
    `No message with it was ever sent to ${node}; at the end ${formatList(holders)} held it.`,
    ...(ways.find(({ length }) => length > 0) ?? []),
  ]
}

/** The run with the marks of values in the place of entries: those are what messages show. */
function asMarks({ trace, index }: Run, showing: Showing): Run {
  const knowledge: Run['index']['replicaState'] = new Map()
  for (const node of trace.plan.nodes) {
    for (const { brought, from, to } of showing.entries.keys.flatMap((key) => showing.of(node, key))) {
      const value = markOf(brought.entry.value)
      if (value === undefined) continue
      const known = knowledge.get(valueKey(value)) ?? { value, learned: new Map(), holders: new Set() }
      knowledge.set(valueKey(value), known)
      if (!known.learned.has(node)) known.learned.set(node, from)
      if (to === undefined) known.holders.add(node)
    }
  }
  return { trace, index: { ...index, replicaState: knowledge } }
}

function atEnd({ trace }: Run): { id: number } {
  return { id: trace.events.length }
}

/** A part of a value by which a message that carries it is known; none in what may stand for something else. */
export function markOf(value: Json): number | string | undefined {
  if (typeof value === 'number') return Math.abs(value) >= 1000 ? value : undefined
  if (typeof value === 'string') return value.length >= 4 ? value : undefined
  if (typeof value !== 'object' || value === null) return undefined
  for (const part of Object.values(value)) {
    const mark = markOf(part)
    if (mark !== undefined) return mark
  }
  return undefined
}

const endsBefore = 'Not judged: the run ends before all need to agree.'
const nothingTaken = 'Not judged: no write and no "kv_merge" was acknowledged.'
