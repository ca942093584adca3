import { expect, it } from 'vitest'
import taskGrader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import { addLimitRuns } from '../../../../lib/rules/grader/add-limit-runs.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

const grader = addLimitRuns(taskGrader, [{ quantity: 'keys', amount: 1200 }])

type Entry = { key: string; value: unknown; ts: number; node: string }

const beats = (entry: Entry, other: Entry | undefined) =>
  other === undefined || entry.ts > other.ts || (entry.ts === other.ts && entry.node > other.node)

/** Nodes pull the entries that beat their own. `pack` changes a reply's entries, and `step` separates two writes' timestamps. */
const createStore =
  ({ pack = (entries: Entry[]) => entries, step = 1 } = {}) =>
  (node: Node) => {
    const store = new Map<string, Entry>()
    node.on('bench_write', ({ key, value }) => {
      const ts = Math.max(node.now(), (store.get(key)?.ts ?? 0) + step)
      store.set(key, { key, value, ts, node: node.id })
      return { type: 'bench_write_ok' }
    })
    node.on('bench_read', ({ key }) => {
      if (!store.has(key)) throw node.error(20, 'no such key')
      return { type: 'bench_read_ok', value: store.get(key)?.value }
    })
    node.every(500, () => {
      for (const peer of node.peers) node.send(peer, { type: 'pull', entries: [...store] })
    })
    node.on('pull', ({ entries }, { src }) => {
      const theirs = new Map<string, Entry>(entries)
      const newer = [...store.values()].filter((entry) => beats(entry, theirs.get(entry.key)))
      node.send(src, { type: 'push', entries: pack(newer) })
    })
    node.on('push', ({ entries }) => {
      for (const entry of entries) if (beats(entry, store.get(entry.key))) store.set(entry.key, entry)
    })
  }

const shareTimestamp = (threshold: number, pick: typeof Math.max) => (entries: Entry[]) => {
  const ts = pick(...entries.map((entry) => entry.ts))
  return entries.length > threshold ? entries.map((entry) => ({ ...entry, ts })) : entries
}

const listFailures = (store: (node: Node) => void, scenario: string) =>
  findFailedChecks(grader, runPlan(store, buildScenarioPlan(grader, scenario, 1001)))

it.each(['crossed-backlogs', 'split-millisecond', 'limit-keys-2'])(
  '%s accepts a correct store',
  (scenario) => {
    expect(listFailures(createStore(), scenario)).toEqual([])
  },
)

it('rejects a transfer of over 1,000 keys that gives them all the highest timestamp', () => {
  const store = createStore({ pack: shareTimestamp(1000, Math.max) })
  expect(listFailures(store, 'limit-keys-2')).toContain('no-reverts')
})

it('rejects a transfer of over 1,000 keys that gives them all the lowest timestamp', () => {
  const store = createStore({ pack: shareTimestamp(1000, Math.min) })
  expect(listFailures(store, 'limit-keys-2')).toContain('convergence')
})

it('rejects equal timestamps for two writes, although only a timer sends them', () => {
  expect(listFailures(createStore({ step: 0 }), 'split-millisecond')).toContain('convergence')
})
