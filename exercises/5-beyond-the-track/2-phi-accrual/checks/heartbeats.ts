import { type Finding, formatTime, formatValue, holds, pluralize, type Run } from '#checks'
import type { Body, EventOf, Json } from '#trace'

export type Entry = [generation: number, version: number]

/** Positive if the first is newer. */
export const compare = (one: Entry, two: Entry) => one[0] - two[0] || one[1] - two[1]

export function recordIn(given: Json | undefined): { [key: string]: Json } | undefined {
  return typeof given === 'object' && given !== null && !Array.isArray(given) ? given : undefined
}

/** The table of a well-formed "heartbeats". */
export function tableIn({ type, table }: Body): { [node: string]: Entry } | undefined {
  const record = type === 'heartbeats' ? recordIn(table) : undefined
  return record && Object.values(record).every(isEntry) ? (record as { [node: string]: Entry }) : undefined
}

function isEntry(given: Json): boolean {
  return Array.isArray(given) && given.length === 2 && given.every((part) => typeof part === 'number')
}

export function heartbeatsOf({ index }: Run): EventOf<'send'>[] {
  return index.serverMessages.map(({ event }) => event).filter(({ body }) => body.type === 'heartbeats')
}

/** For runs without a crash. A tenth more or less allows for jitter. */
export function beatsOnceASecond(run: Run): Finding {
  const { nodes, until } = run.trace.plan
  const heartbeats = heartbeatsOf(run)
  const seconds = until / 1000
  for (const node of nodes) {
    const { length } = heartbeats.filter(({ src }) => src === node)
    if (Math.abs(length - seconds) <= seconds / 10) continue
    return {
      kind: 'fails',
      message: `${node} sent ${pluralize(length, '"heartbeats" message')} in ${formatTime(until)}; expected about ${seconds}.`,
    }
  }
  return holds
}

export function entriesRise(run: Run): Finding {
  const restarts = run.trace.events.filter((event) => event.kind === 'start').filter(({ again }) => again)
  const last = new Map<string, { entry: Entry; id: number }>()
  for (const { src, dest, body, at, id } of heartbeatsOf(run)) {
    const wrong = (problem: string): Finding => ({
      kind: 'fails',
      at,
      message: `${src} sent "heartbeats" to ${dest} at ${formatTime(at)} ${problem}.`,
    })
    const table = tableIn(body)
    if (table === undefined)
      return wrong(
        `whose "table" is not an object of [generation, version] pairs: ${formatValue(body.table)}`,
      )
    const entry = table[src]
    if (entry === undefined) return wrong('without an entry of its own')
    const before = last.get(src)
    last.set(src, { entry, id })
    if (before !== undefined) {
      const isRestart = restarts.some((start) => start.node === src && before.id < start.id && start.id < id)
      const problem = stepProblem(before.entry, entry, isRestart)
      if (problem !== undefined)
        return wrong(`with ${formatValue(entry)} for itself, after ${formatValue(before.entry)}: ${problem}`)
    }
    for (const [node, given] of Object.entries(table)) {
      const own = last.get(node)?.entry
      if (own === undefined || compare(given, own) > 0)
        return wrong(`with ${formatValue(given)} for ${node}, which ${node} had not sent`)
    }
  }
  return holds
}

function stepProblem(before: Entry, entry: Entry, isRestart: boolean): string | undefined {
  if (isRestart)
    return entry[0] > before[0] ? undefined : 'it restarted in between, so the generation must be higher'
  if (entry[0] !== before[0]) return "it didn't restart, so the generation must stay the same"
  return entry[1] > before[1] ? undefined : 'the version must rise'
}
