import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import type { Entry } from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/model.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import {
  kvMerge,
  kvRead,
  type LwwStoreOverrides,
  partitionUntil,
  runIsolatedLwwStore,
  runLwwStore,
  sendsOnce,
  write,
} from '../../../support/lww-store.ts'
import { createEvidenceFinder, detectMistakes } from '../../../support/task-grading.ts'

const findEvidence = createEvidenceFinder(grader)

const createEntry = (ts: number, value: Json, node = 'n9'): Entry => ({ value, ts, node })

const diagnose = (...args: Parameters<typeof runLwwStore>) => detectMistakes(grader, runLwwStore(...args))
const diagnoseIsolated = (...args: Parameters<typeof runLwwStore>) =>
  detectMistakes(grader, runIsolatedLwwStore(...args))

const breakTiesWith = (isPreferred: (stored: Entry, incoming: Entry) => boolean): LwwStoreOverrides => ({
  shouldReplace: (stored, incoming) =>
    incoming.ts === stored.ts ? isPreferred(stored, incoming) : incoming.ts > stored.ts,
})
const keepsStored = breakTiesWith(() => false)

/** Entries with equal ts. */
const ties: [Entry, Entry][] = [
  [createEntry(10, 'a', 'n1'), createEntry(10, 'b', 'n9')],
  [createEntry(11, 'c', 'n3'), createEntry(11, 'd', 'n2')],
  [createEntry(12, 'e', 'n4'), createEntry(12, 'f', 'n5')],
]

/** Two replicas merge each pair in opposite orders. */
function runTies(overrides: LwwStoreOverrides, pairs = ties): Run {
  const buildMerges = (node: string, orderedPairs: [Entry, Entry][]) =>
    orderedPairs.flatMap(([first, second], index) => [
      kvMerge(100 * index + 10, node, first),
      kvMerge(100 * index + 20, node, second),
      kvRead(100 * index + 30, node),
    ])
  const reversed = pairs.map(([first, second]): [Entry, Entry] => [second, first])
  return runIsolatedLwwStore(overrides, [...buildMerges('n1', pairs), ...buildMerges('n2', reversed)])
}

describe('tie-breaking mistakes', () => {
  it.each<[string, LwwStoreOverrides, string[]]>([
    ['finds none in a correct store', {}, []],
    ['detects keeping the stored entry', keepsStored, ['no-tie-breaker']],
    ['detects taking the incoming entry', breakTiesWith(() => true), ['no-tie-breaker']],
    ['finds none when the lower node ID wins', breakTiesWith((a, b) => b.node < a.node), []],
    ['finds none when ties are broken by value', breakTiesWith((a, b) => `${b.value}` > `${a.value}`), []],
  ])('%s', (_, overrides, expected) => {
    expect(detectMistakes(grader, runTies(overrides))).toEqual(expected)
  })

  it('needs both merge orders', () => {
    const run = runIsolatedLwwStore(keepsStored, [
      kvMerge(10, 'n1', createEntry(10, 'a', 'n1')),
      kvMerge(20, 'n1', createEntry(10, 'b', 'n9')),
    ])
    expect(detectMistakes(grader, run)).toEqual([])
  })

  it('needs only one tied pair', () => {
    expect(findEvidence('no-tie-breaker', runTies(keepsStored, ties.slice(2)))).toBeDefined()
  })
})

describe('stale overwrites', () => {
  const newestFirst = [0, 1, 2, 3, 4, 5].flatMap((index) => [
    kvMerge(20 * index + 10, 'n1', createEntry(20 - index, index)),
    kvRead(20 * index + 20, 'n1'),
  ])

  it('detects last-arrival-wins when every merge overwrites, but not if one is rejected', () => {
    const overwrites: LwwStoreOverrides = { shouldReplace: () => true }
    expect(diagnoseIsolated(overwrites, newestFirst)).toEqual(['last-arrival-wins'])
    const rejectsOne: LwwStoreOverrides = { shouldReplace: (_, { value }) => value !== 4 }
    expect(diagnoseIsolated(rejectsOne, newestFirst)).toEqual([])
  })

  it("doesn't detect last-arrival-wins if a higher node ID also wins", () => {
    const comparesIds: LwwStoreOverrides = {
      shouldReplaceFromPeer: (stored, incoming) => incoming.ts > stored.ts || incoming.node > stored.node,
    }
    expect(diagnose(comparesIds, [write(550, 'n2', 1002), write(555, 'n1', 1003)])).toEqual([])
  })

  it('detects last-arrival-wins when gossip repeatedly overwrites a newer entry', () => {
    const run = runLwwStore({ shouldReplaceFromPeer: () => true }, [
      write(50, 'n1', 1001),
      write(550, 'n1', 1002),
      write(555, 'n2', 1003),
    ])
    expect(detectMistakes(grader, run)).toEqual(['last-arrival-wins'])
    expect(diagnose({}, [write(50, 'n1', 1001), write(500, 'n2', 1002)])).toEqual([])
  })
})

describe('timestamp mistakes', () => {
  const writes = () => [
    write(50, 'n1', 'd'),
    write(500, 'n1', 'c'),
    kvMerge(600, 'n1', createEntry(2e9, 'b', 'n9')),
    write(700, 'n1', 'a'),
  ]
  const clockJump = {
    faults: [{ kind: 'clock-step' as const, node: 'n1', at: 300, stepMs: -1500 }],
    nodes: ['n1'],
  }

  it.each<[string, NonNullable<LwwStoreOverrides['nextTimestamp']>, string[]]>([
    ['finds none in a correct store', (now, stored) => Math.max(now, (stored?.ts ?? 0) + 0.001), []],
    ['detects using only the wall clock', (now) => now, ['wall-clock-only']],
    ['detects a tiny increment', (now, stored) => Math.max(now, (stored?.ts ?? 0) + 1e-9), ['lost-epsilon']],
    [
      'detects ignoring remote entries',
      (now, _, lastLocalTs) => Math.max(now, lastLocalTs + 0.001),
      ['ignores-remote-timestamps'],
    ],
  ])('%s', (_, nextTimestamp, expected) => {
    expect(diagnoseIsolated({ nextTimestamp }, writes(), clockJump)).toEqual(expected)
  })

  it('finds none if replies misreport the timestamp', () => {
    const operations = [...writes(), kvRead(800, 'n1')]
    expect(diagnoseIsolated({ reportTimestamp: () => 1767225600.01 }, operations, clockJump)).toEqual([])
  })
})

describe('reply mistakes', () => {
  const merges = () => [
    kvMerge(10, 'n1', createEntry(5, 'five')),
    kvMerge(20, 'n1', createEntry(4, 'four')),
    kvMerge(30, 'n1', createEntry(6, null)),
    kvRead(40, 'n1'),
    kvMerge(50, 'n1', createEntry(7, 'seven')),
    kvRead(60, 'n1'),
    kvRead(70, 'n1', 'constructor'),
  ]

  const hide = (value: Json): LwwStoreOverrides => ({
    readEntry: (entry) => (entry?.value === value ? undefined : entry),
  })

  it.each<[string, LwwStoreOverrides, string[]]>([
    ['finds none in a correct store', {}, []],
    ['finds none when null is missing', hide(null), []],
    ['finds none when a truthy value is missing', hide('seven'), []],
  ])('%s', (_, overrides, expected) => {
    expect(diagnoseIsolated(overrides, merges())).toEqual(expected)
  })
})

describe('replication mistakes', () => {
  const operations = () => [write(50, 'n1', 1001), kvMerge(100, 'n1', createEntry(2e9, 1002), 'y')]

  it('detects a dropped write that is never resent', () => {
    const faults = partitionUntil(500)
    expect(findEvidence('fire-and-forget', runLwwStore(sendsOnce, operations(), { faults }))).toBeDefined()
    expect(diagnose({}, operations(), { faults })).toEqual([])
  })
})
