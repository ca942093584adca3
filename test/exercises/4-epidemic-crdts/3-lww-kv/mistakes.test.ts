import { describe, expect, it } from 'vitest'
import type { Entry } from '../../../../exercises/4-epidemic-crdts/3-lww-kv/checks/entry-order.ts'
import grader from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { partitionBetween } from '../../../../lib/grading/scenarios/partitions.ts'
import type { Json } from '../../../../lib/simulator/protocol/message.ts'
import {
  kvMerge,
  kvRead,
  type LwwStoreOverrides,
  runIsolatedLwwStore,
  runLwwStore,
  write,
} from '../../../support/lww-store.ts'
import { createEvidenceFinder, detectMistakes } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)

const at = (ts: number, value: Json, node = 'n9'): Entry => ({ value, ts, node })

/** Entries with equal ts. */
const ties: [Entry, Entry][] = [
  [at(10, 'a', 'n1'), at(10, 'b', 'n9')],
  [at(11, 'c', 'n3'), at(11, 'd', 'n2')],
  [at(12, 'e', 'n4'), at(12, 'f', 'n5')],
]

/** Two replicas are given each pair, one in this order, the other in that. */
function tied(habits: LwwStoreOverrides, pairs = ties): Run {
  const given = (node: string, list: [Entry, Entry][]) =>
    list.flatMap(([one, other], place) => [
      kvMerge(100 * place + 10, node, one),
      kvMerge(100 * place + 20, node, other),
      kvRead(100 * place + 30, node),
    ])
  const reversed = pairs.map(([one, other]): [Entry, Entry] => [other, one])
  return runIsolatedLwwStore(habits, [...given('n1', pairs), ...given('n2', reversed)])
}

describe('ties', () => {
  it.each<[string, LwwStoreOverrides, string[]]>([
    ['by the order of entries are nobody’s mistake', {}, []],
    ['that stay as they are', { shouldReplace: (held, { ts }) => ts > held.ts }, ['tie-keeps-local']],
    ['that take what comes', { shouldReplace: (held, { ts }) => ts >= held.ts }, ['tie-takes-remote']],
    [
      'by the smaller node',
      {
        shouldReplace: (held, incoming) =>
          (incoming.ts - held.ts || (incoming.node < held.node ? 1 : -1)) > 0,
      },
      ['smaller-id-wins'],
    ],
    // Now the greater node wins, now the smaller one.
    [
      'by the values',
      {
        shouldReplace: (held, incoming) =>
          (incoming.ts - held.ts || (String(incoming.value) > String(held.value) ? 1 : -1)) > 0,
      },
      [],
    ],
  ])('%s', (_, habits, expected) => {
    expect(detectMistakes(grader, tied(habits))).toEqual(expected)
  })

  it('told in one order alone prove nothing', () => {
    const ran = runIsolatedLwwStore({ shouldReplace: (held, { ts }) => ts > held.ts }, [
      kvMerge(10, 'n1', at(10, 'a', 'n1')),
      kvMerge(20, 'n1', at(10, 'b', 'n9')),
    ])
    expect(detectMistakes(grader, ran)).toEqual([])
  })

  it('are told with what was held and given, both times', () => {
    expect(
      evidence('tie-keeps-local', tied({ shouldReplace: (held, { ts }) => ts > held.ts }, ties.slice(2))),
    ).toBe(
      'At 20 ms n1 held {"value":"e","ts":12,"node":"n4"} and was given {"value":"f","ts":12,"node":"n5"}; at 20 ms n2 held {"value":"f","ts":12,"node":"n5"} and was given {"value":"e","ts":12,"node":"n4"}. Both times what was held stayed.',
    )
  })
})

describe('older entries', () => {
  const falling = Array.from({ length: 6 }, (_, place) =>
    kvMerge(20 * place + 10, 'n1', at(20 - place, place)),
  )

  it('that take the place of newer ones, whatever comes', () => {
    const ran = runIsolatedLwwStore(
      { shouldReplace: () => true, reportUpdatedCount: (_, all) => all },
      falling,
    )
    expect(evidence('arrival-order-wins', ran)).toBe(
      'At 30 ms n1 held "x" as {"value":0,"ts":20,"node":"n9"} and was given {"value":1,"ts":19,"node":"n9"}, which is older, and took it. So it went with whatever came.',
    )
    expect(detectMistakes(grader, ran)).toEqual(['arrival-order-wins'])
  })

  it('once or twice are no proof of it', () => {
    expect(
      detectMistakes(grader, runIsolatedLwwStore({ shouldReplace: () => true }, falling.slice(0, 3))),
    ).toEqual([])
  })

  it('that other nodes put in place of newer ones, again and again', () => {
    const ran = runLwwStore({ shouldReplaceFromPeer: () => true }, [
      write(50, 'n1', 1001),
      write(550, 'n2', 1002),
      write(555, 'n1', 1003),
    ])
    expect(evidence('stale-overwrites', ran)).toMatch(
      /^At \S+ ms n\d held "x" as \{"value":1003,\S+\}, and a "tell" from n\d put \{"value":1002,\S+\} in its place, which is older\. The very same happened there \d+ times\.$/,
    )
    expect(detectMistakes(grader, ran)).toEqual(['stale-overwrites'])
    expect(detectMistakes(grader, runLwwStore({}, [write(50, 'n1', 1001), write(500, 'n2', 1002)]))).toEqual(
      [],
    )
  })
})

describe('stamps', () => {
  const writes = () => [
    write(50, 'n1', 'd'),
    write(500, 'n1', 'c'),
    kvMerge(600, 'n1', at(2e9, 'b', 'n9')),
    write(700, 'n1', 'a'),
  ]
  const setBack = {
    faults: [{ kind: 'clock-step' as const, node: 'n1', at: 300, stepMs: -1500 }],
    nodes: ['n1'],
  }

  it.each<[string, NonNullable<LwwStoreOverrides['nextTimestamp']>, string[]]>([
    ['that beat what is held', (now, held) => Math.max(now, (held?.ts ?? 0) + 0.001), []],
    ['by the clock alone', (now) => now, ['wall-clock-only']],
    ['with too little added', (now, held) => Math.max(now, (held?.ts ?? 0) + 1e-9), ['lost-epsilon']],
    ['that beat their node’s own alone', (now, _, own) => Math.max(now, own + 0.001), ['ignores-seen']],
  ])('%s', (_, stamps, expected) => {
    expect(detectMistakes(grader, runIsolatedLwwStore({ nextTimestamp: stamps }, writes(), setBack))).toEqual(
      expected,
    )
  })

  it('that the answer does not tell prove nothing', () => {
    const ran = runIsolatedLwwStore(
      { reportTimestamp: () => 1767225600.01 },
      [...writes(), kvRead(800, 'n1')],
      setBack,
    )
    expect(detectMistakes(grader, ran)).toEqual([])
  })
})

describe('answers', () => {
  const merges = () => [
    kvMerge(10, 'n1', at(5, 'five')),
    kvMerge(20, 'n1', at(4, 'four')),
    kvMerge(30, 'n1', at(6, null)),
    kvRead(40, 'n1'),
    kvMerge(50, 'n1', at(7, 'seven')),
    kvRead(60, 'n1'),
    kvRead(70, 'n1', 'constructor'),
  ]

  it('that are right prove nothing', () => {
    expect(detectMistakes(grader, runIsolatedLwwStore({}, merges()))).toEqual([])
  })

  it('that count all entries', () => {
    expect(
      evidence('updated-counts-all', runIsolatedLwwStore({ reportUpdatedCount: (_, all) => all }, merges())),
    ).toBe(
      'At 20 ms n1 was given "x" as {"value":"four","ts":4,"node":"n9"}, and kept {"value":"five","ts":5,"node":"n9"}. It answered updated 1. In every answer that was the number of the entries that had come.',
    )
  })

  it('that take null for nothing', () => {
    const ran = runIsolatedLwwStore(
      { readEntry: (entry) => (entry?.value == null ? undefined : entry) },
      merges(),
    )
    expect(evidence('null-is-missing', ran)).toBe(
      'At 40 ms n1 held "x" = null, and answered error 20, as if nothing were there. Other values it showed.',
    )
    expect(detectMistakes(grader, ran)).toEqual(['null-is-missing'])
  })

  it('that take a value for nothing which is none of these', () => {
    const ran = runIsolatedLwwStore(
      { readEntry: (entry) => (entry?.value === 'seven' ? undefined : entry) },
      merges(),
    )
    expect(evidence('null-is-missing', ran)).toBeUndefined()
  })

  it('that find what every object has', () => {
    const reads: NonNullable<LwwStoreOverrides['readEntry']> = (entry, key) =>
      key in Object.prototype ? { value: 'function', ts: 0 } : entry
    const ran = runIsolatedLwwStore({ readEntry: reads }, merges())
    expect(evidence('object-as-map', ran)).toContain(
      'n1 was asked for the key "constructor", to which nothing had been',
    )
    expect(detectMistakes(grader, ran)).toEqual(['object-as-map'])
  })
})

describe('entries that stay where they came', () => {
  const ops = () => [write(50, 'n1', 1001), kvMerge(100, 'n1', at(2e9, 1002), 'y')]

  it('are those of kv_merge alone', () => {
    const ran = runLwwStore(
      { selectEntries: (held, node) => new Map([...held].filter(([, entry]) => entry.node === node.id)) },
      ops(),
    )
    expect(evidence('merged-not-gossiped', ran)).toMatch(/^c1001 gave n1 "y" as .* n2 never came to hold it/)
    expect(detectMistakes(grader, ran)).toEqual(['merged-not-gossiped'])
  })

  it('may have been forgotten with what was confirmed, where they came while an answer was awaited', () => {
    const asks: LwwStoreOverrides = {
      selectEntries: (held, node) => new Map([...held].filter(([, entry]) => entry.node === node.id)),
      onClientUpdate: (node) => void node.rpc('n2', { type: 'kv_merge', entries: {} }).catch(() => {}),
    }
    const mergedAt = (time: number) =>
      evidence(
        'merged-not-gossiped',
        runLwwStore(asks, [write(50, 'n1', 1001), kvMerge(time, 'n1', at(2e9, 1002), 'y')]),
      )
    expect(mergedAt(60)).toBeUndefined()
    expect(mergedAt(100)).toBeDefined()
  })

  it('are none where all are told', () => {
    expect(detectMistakes(grader, runLwwStore({}, ops()))).toEqual([])
  })

  it('are those of keys that are no fields when they are assigned', () => {
    const keys = ['x', '__proto__']
    const observe = { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys }
    const tells = (held: Map<string, Entry>) => new Map([...held].filter(([key]) => key !== '__proto__'))
    const ran = runLwwStore(
      { selectEntries: tells },
      [write(50, 'n1', 1001), write(100, 'n1', 1002, '__proto__')],
      { observe },
    )
    expect(evidence('object-as-map', ran)).toBe(
      'c1001 wrote "__proto__" = 1002 at n1, answered at 100 ms with ts 1767225600.1. n2 never came to hold it. Entries of keys with other names went everywhere.',
    )
    expect(detectMistakes(grader, ran)).toEqual(['object-as-map'])
  })

  it('were sent once, and dropped', () => {
    const faults = [
      { kind: 'partition' as const, name: 'cut', from: 0, to: 500, links: partitionBetween(['n1'], ['n2']) },
    ]
    const once: LwwStoreOverrides = {
      everyMs: Number.POSITIVE_INFINITY,
      onClientUpdate: (node, entries) => {
        for (const peer of node.peers) node.send(peer, { type: 'tell', entries: Object.fromEntries(entries) })
      },
    }
    expect(evidence('sent-once', runLwwStore(once, ops(), { faults }))).toBe(
      'c501 wrote "x" = 1001 at n1, answered at 50 ms with ts 1767225600.05. n1 sent it to n2 at 50 ms, and the partition "cut" dropped it. Nobody sent it to n2 again until the end, 7 s.',
    )
    expect(detectMistakes(grader, runLwwStore({}, ops(), { faults }))).toEqual([])
  })
})
