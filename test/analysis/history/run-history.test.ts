// The flood runs on a line of three nodes, with 100 ms per hop. Each action takes 1 ms, and the first is at 1 ms.
import { describe, expect, it } from 'vitest'
import type { History, HistoryEvent } from '../../../lib/analysis/history/history.ts'
import { foldRows, type RowDraft } from '../../../lib/analysis/history/rows.ts'
import { isSmallRun } from '../../../lib/analysis/history/run-history.ts'
import { buildViewerHistory } from '../../../lib/render/pictures/history/viewer-history.ts'
import { buildNetworkPicture } from '../../../lib/render/pictures/network/picture.ts'
import { fullMeshTopology } from '../../../lib/rules/scenarios/topologies.ts'
import { broadcast, flood, floodSetup, open, openFlood, play } from '../../render/viewer/live-script.ts'
import { createPlan } from '../../support/run.ts'

const listRows = ({ rows }: History) => rows.map(({ at, events }) => [at, ...events.map(({ kind }) => kind)])
const getLastCells = ({ rows }: History) =>
  rows.at(-1)?.cells.map(({ entries }) => entries.map(({ id }) => id))

describe("a playground's history", () => {
  it('has a row for each action, above its consequences', () => {
    const viewer = openFlood({ kind: 'partition', from: ['n3'] }, broadcast('n1', 7), 497, { kind: 'heal' })
    const history = buildViewerHistory(viewer, 76)
    expect(listRows(history)).toEqual([
      [1, 'partition'],
      [2, 'request'],
      [102, 'change', 'drop'],
      [500, 'heal'],
    ])
    expect(history.rows.map(({ cutBefore }) => cutBefore)).toEqual([['n3'], ['n3'], ['n3'], []])
    expect(getLastCells(history)).toEqual([[7], [7], []])
  })

  it('has a row for a fault that leaves no event, but none for its end while it lasts', () => {
    const viewer = openFlood(
      { kind: 'loss', probability: 0.5 },
      { kind: 'latency', latency: { kind: 'constant', ms: 5 } },
      50,
    )
    expect(buildViewerHistory(viewer, 76).rows.flatMap(({ events }) => events)).toEqual([
      { kind: 'loss', probability: 0.5 },
      { kind: 'latency', latency: { kind: 'constant', ms: 5 } },
    ])
  })

  it("tells nothing that follows a rewound clock, not even a request's outcome", () => {
    const viewer = openFlood({ kind: 'crash', node: 'n1' }, broadcast('n1', 7), 2000, broadcast('n2', 8))
    const listOutcomes = (at: number) =>
      buildViewerHistory({ ...viewer, at }, 76).rows.flatMap(({ events }) =>
        events.flatMap((event) => ('outcome' in event ? event.outcome : [])),
      )
    expect(listOutcomes(500)).toEqual(['pending'])
    expect(listOutcomes(viewer.at)).toEqual(['no-reply', 'ok'])
  })

  it("follows the newest value only if the others don't fit, and keeps every action", () => {
    const viewer = openFlood(
      ...[1111, 2222, 3333, 4444].map((value) => broadcast('n1', value)).flatMap((write) => [write, 700]),
    )
    expect(buildViewerHistory(viewer, 116).subject).toBeUndefined()
    const narrow = buildViewerHistory(viewer, 76)
    expect(narrow.subject).toMatchObject({ kind: 'value', value: 4444 })
    expect(getLastCells(narrow)).toEqual([[4444], [4444], [4444]])
    expect(listRows(narrow).filter((row) => row.includes('request'))).toHaveLength(4)
  })
})

it('rules out steady traffic, many writes and a large cluster', () => {
  const writes = (count: number) => Array.from({ length: count }, (_, value) => broadcast('n1', value))
  const traffic = { ...broadcast('n1', 7), isTraffic: true }
  const large = createPlan({ topology: fullMeshTopology(26) })
  expect(isSmallRun(openFlood(...writes(40)).network)).toBe(true)
  expect(isSmallRun(openFlood(...writes(41)).network)).toBe(false)
  expect(isSmallRun(openFlood(traffic).network)).toBe(false)
  expect(isSmallRun(open(play(flood, large, [])).network)).toBe(false)
})

describe('folding', () => {
  /** Each number stands for a different event, and 0 for a fault. A row's time is its position. */
  function fold(contents: number[]) {
    const toEvent = (messages: number): HistoryEvent =>
      messages === 0 ? { kind: 'crash', node: 'n1' } : { kind: 'traffic', messages }
    const rows = contents.map((content, at): RowDraft => ({ at, events: [toEvent(content)], states: [] }))
    return foldRows(rows).flatMap(({ at, omitted }) => (omitted ? [omitted, at] : at))
  }

  it('shows a cycle once, and again after a fault', () => {
    expect(fold([1, 2, 1, 2, 1, 2, 0, 1, 2])).toEqual([0, 1, { count: 4, isRepeat: true }, 6, 7, 8])
  })

  it("keeps both ends of a long series, and doesn't call its middle a repeat", () => {
    const series = Array.from({ length: 20 }, (_, index) => index + 1)
    expect(fold(series)).toEqual([0, 1, 2, 3, 4, 5, 6, { count: 11, isRepeat: false }, 18, 19])
  })
})

it.each(['n2', 'n5'])('lists a live full mesh in order and without links, after a write at %s', (origin) => {
  const mesh = createPlan({ topology: fullMeshTopology(5), latency: floodSetup.latency })
  const { nodes, links } = buildNetworkPicture(open(play(flood, mesh, [broadcast(origin, 7), 150])))
  expect(links).toEqual([])
  expect(nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5'])
  expect(nodes[0]?.source).toBe(origin)
})
