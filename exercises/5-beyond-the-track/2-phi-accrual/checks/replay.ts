import { memoizePerRun, type Run } from '#checks'
import type { Json } from '#trace'
import { fewestGaps, mostGaps } from '../bounds.ts'
import { compare, type Entry, recordIn, tableIn } from './heartbeats.ts'

/** How a detector works. A known mistake is these rules with one of them changed. */
export type Rules = {
  isNews(entry: Entry, held: Entry): boolean
  resetsGaps: boolean
  usesWallClock: boolean
  mostGaps: number
  divisor: number
}

export const rightRules: Rules = {
  isNews: (entry, held) => compare(entry, held) > 0,
  resetsGaps: true,
  usesWallClock: false,
  mostGaps,
  divisor: Math.LN10,
}

/** The last news of a peer: what it was, who brought it and when, and the gaps up to it, in ms. */
type Heard = { entry: Entry; from: string; at: number; gaps: number[] }

/** One φ in one answer, beside what the rules make it. `heard` and `expected` are missing for an unknown peer. */
export type Reading = {
  node: string
  peer: string
  at: number
  given: Json | undefined
  heard: Heard | undefined
  expected: number | undefined
}

export const mean = (numbers: number[]) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length

/** Runs a detector on the tables that reached each node. `news` counts what was news, over all pairs. */
export function replay({ trace, index }: Run, rules: Rules): { readings: Reading[]; news: number } {
  const known = new Map<string, Map<string, Heard>>()
  const ahead = new Map<string, number>()
  const readings: Reading[] = []
  let news = 0
  for (const event of trace.events) {
    if (event.kind === 'start') known.set(event.node, new Map())
    if (event.kind === 'clock' && rules.usesWallClock) ahead.set(event.node, event.stepMs)
    if (event.kind === 'deliver') {
      const body = index.sent[event.message]?.event.body
      const at = event.at + (ahead.get(event.dest) ?? 0)
      for (const [peer, entry] of Object.entries((body && tableIn(body)) ?? {})) {
        const held = known.get(event.dest)?.get(peer)
        if (peer === event.dest || (held !== undefined && !rules.isNews(entry, held.entry))) continue
        const isFirst = held === undefined || (rules.resetsGaps && entry[0] > held.entry[0])
        const gaps = isFirst ? [] : [...held.gaps, at - held.at].slice(-rules.mostGaps)
        const newest = held !== undefined && compare(held.entry, entry) > 0 ? held.entry : entry
        known.get(event.dest)?.set(peer, { entry: newest, from: event.src, at, gaps })
        news++
      }
    }
    if (event.kind === 'send' && event.body.type === 'suspicion_ok') {
      const { src: node, at } = event
      for (const peer of trace.plan.nodes) {
        const heard = known.get(node)?.get(peer)
        const expected = heard && phiOf(heard, at + (ahead.get(node) ?? 0), rules)
        readings.push({ node, peer, at, heard, expected, given: recordIn(event.body.phi)?.[peer] })
      }
    }
  }
  return { readings, news }
}

export const rightReplay = memoizePerRun((run) => replay(run, rightRules))

function phiOf({ at, gaps }: Heard, now: number, { divisor }: Rules): number {
  return gaps.length < fewestGaps ? 0 : (now - at) / (mean(gaps) * divisor)
}
