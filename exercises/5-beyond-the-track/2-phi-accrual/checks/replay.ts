import { memoizePerRun, type Run } from '#checks'
import type { EventOf, Json } from '#trace'
import { maxGaps, minGaps } from '../bounds.ts'
import { asRecord, compareEntries, type Entry, parseTable } from './heartbeats.ts'

/** The failure detector's parameters. Known mistakes are modeled by overriding them. */
export type DetectorRules = {
  isNewer(entry: Entry, stored: Entry): boolean
  resetsGaps: boolean
  usesWallClock: boolean
  maxGaps: number
  divisor: number
}

export const referenceRules: DetectorRules = {
  isNewer: (entry, stored) => compareEntries(entry, stored) > 0,
  resetsGaps: true,
  usesWallClock: false,
  maxGaps,
  divisor: Math.LN10,
}

/** A peer's newest entry, its arrival, and the gaps between earlier updates in ms. */
type PeerState = { entry: Entry; delivery: EventOf<'deliver'>; at: number; gaps: number[] }

/** A reported φ and its expected value. `peerState` and `expected` are undefined for an unknown peer. */
export type PhiReading = {
  node: string
  peer: string
  at: number
  reply: EventOf<'send'>
  actual: Json | undefined
  peerState: PeerState | undefined
  expected: number | undefined
}

export const mean = (numbers: number[]) => numbers.reduce((sum, value) => sum + value, 0) / numbers.length

/** Runs a model detector on the tables that each node received. `updateCount` totals the accepted entries. */
export function replay(
  { trace, index }: Run,
  rules: DetectorRules,
): { readings: PhiReading[]; updateCount: number } {
  const tables = new Map<string, Map<string, PeerState>>()
  const clockOffsets = new Map<string, number>()
  const readings: PhiReading[] = []
  let updateCount = 0
  for (const event of trace.events) {
    if (event.kind === 'start') tables.set(event.node, new Map())
    if (event.kind === 'clock' && rules.usesWallClock) clockOffsets.set(event.node, event.stepMs)
    if (event.kind === 'deliver') {
      const body = index.sent[event.message]?.event.body
      const at = event.at + (clockOffsets.get(event.dest) ?? 0)
      for (const [peer, entry] of Object.entries((body && parseTable(body)) ?? {})) {
        const stored = tables.get(event.dest)?.get(peer)
        if (peer === event.dest || (stored !== undefined && !rules.isNewer(entry, stored.entry))) continue
        const isFirst = stored === undefined || (rules.resetsGaps && entry[0] > stored.entry[0])
        const gaps = isFirst ? [] : [...stored.gaps, at - stored.at].slice(-rules.maxGaps)
        const newest = stored !== undefined && compareEntries(stored.entry, entry) > 0 ? stored.entry : entry
        tables.get(event.dest)?.set(peer, { entry: newest, delivery: event, at, gaps })
        updateCount++
      }
    }
    if (event.kind === 'send' && event.body.type === 'suspicion_ok') {
      const { src: node, at } = event
      for (const peer of trace.plan.nodes) {
        const peerState = tables.get(node)?.get(peer)
        const expected = peerState && computePhi(peerState, at + (clockOffsets.get(node) ?? 0), rules)
        const actual = asRecord(event.body.phi)?.[peer]
        readings.push({ node, peer, at, reply: event, peerState, expected, actual })
      }
    }
  }
  return { readings, updateCount }
}

export const replayReference = memoizePerRun((run) => replay(run, referenceRules))

function computePhi({ at, gaps }: PeerState, now: number, { divisor }: DetectorRules): number {
  return gaps.length < minGaps ? 0 : (now - at) / (mean(gaps) * divisor)
}
