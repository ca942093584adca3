import { type Finding, fail, formatTime, formatValue, holds, pluralize, type Run, step } from '#checks'
import type { Body, EventOf, Json } from '#trace'

export type Entry = [generation: number, version: number]

/** Positive if `a` is newer than `b`. */
export const compareEntries = (a: Entry, b: Entry) => a[0] - b[0] || a[1] - b[1]

export function asRecord(value: Json | undefined): { [key: string]: Json } | undefined {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined
}

/** Returns undefined unless the body is a well-formed "heartbeats" message. */
export function parseTable({ type, table }: Body): { [node: string]: Entry } | undefined {
  const record = type === 'heartbeats' ? asRecord(table) : undefined
  return record && Object.values(record).every(isEntry) ? (record as { [node: string]: Entry }) : undefined
}

function isEntry(value: Json): boolean {
  return Array.isArray(value) && value.length === 2 && value.every((part) => typeof part === 'number')
}

export function findHeartbeats({ index }: Run): EventOf<'send'>[] {
  return index.serverMessages.map(({ event }) => event).filter(({ body }) => body.type === 'heartbeats')
}

/** Allows 10% jitter. Assumes that no node crashes. */
export function checkHeartbeatRate(run: Run): Finding {
  const { nodes, until } = run.trace.plan
  const heartbeats = findHeartbeats(run)
  const seconds = until / 1000
  for (const node of nodes) {
    const sent = heartbeats.filter(({ src }) => src === node)
    const { length } = sent
    if (Math.abs(length - seconds) <= seconds / 10) continue
    const excess = length > seconds && sent.at(-1)
    const text = `${node} had sent ${pluralize(length, '"heartbeats" message')}.`
    return fail({
      reason: 'wrong-heartbeat-rate',
      message: `${node} should send one table per second, or about ${seconds} in ${formatTime(until)}.`,
      expected: seconds,
      actual: length,
      steps: [excess ? step.event(excess, text) : step.missing(until, text, { node })],
    })
  }
  return holds
}

export function checkEntries(run: Run): Finding {
  const restarts = run.trace.events
    .filter((event) => event.kind === 'start')
    .filter(({ isRestart }) => isRestart)
  const last = new Map<string, { entry: Entry; id: number }>()
  for (const event of findHeartbeats(run)) {
    const { src, dest, body, id } = event
    const failWith = (reason: string, message: string) =>
      fail({
        reason,
        message,
        steps: [step.event(event, `${src} sent the table ${formatValue(body.table)} to ${dest}.`)],
      })
    const table = parseTable(body)
    if (table === undefined)
      return failWith('malformed-table', '"table" must map node IDs to [generation, version] pairs.')
    const entry = table[src]
    if (entry === undefined)
      return failWith('own-entry-missing', `${src}'s table must include its own entry.`)
    const previous = last.get(src)
    last.set(src, { entry, id })
    if (previous !== undefined) {
      const isRestart = restarts.some(
        (start) => start.node === src && previous.id < start.id && start.id < id,
      )
      const reason = findBrokenRule(previous.entry, entry, isRestart)
      if (reason !== undefined)
        return failWith(
          reason,
          `${src}'s own entry went from ${formatValue(previous.entry)} to ${formatValue(entry)}. ${entryRules[reason]}`,
        )
    }
    for (const [node, relayed] of Object.entries(table)) {
      const original = last.get(node)?.entry
      if (original === undefined || compareEntries(relayed, original) > 0)
        return failWith(
          'fabricated-entry',
          `${src} sent ${formatValue(relayed)} for ${node}, but ${node} hadn't sent that entry.`,
        )
    }
  }
  return holds
}

const entryRules = {
  'generation-not-increased': 'The generation must increase after a restart.',
  'generation-changed': 'The generation must not change without a restart.',
  'version-not-increased': 'The version must increase with every heartbeat.',
}

function findBrokenRule(previous: Entry, entry: Entry, isRestart: boolean) {
  if (isRestart) return entry[0] > previous[0] ? undefined : 'generation-not-increased'
  if (entry[0] !== previous[0]) return 'generation-changed'
  return entry[1] > previous[1] ? undefined : 'version-not-increased'
}
