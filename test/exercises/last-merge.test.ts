import { expect, it } from 'vitest'
import gSet from '../../exercises/4-epidemic-crdts/1-gset/grader/grader.ts'
import twoPhaseSet from '../../exercises/4-epidemic-crdts/2-twopset/grader/grader.ts'
import lwwStore from '../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import type { Entry } from '../../exercises/4-epidemic-crdts/3-lww-kv/grader/model.ts'
import { evaluateRun, isRequiredFailure } from '../../lib/grading/evaluate/evaluate.ts'
import { compareEntries } from '../../lib/rules/checks/store/write-order.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import type { Node } from '../../lib/simulator/node/api.ts'
import type { Body } from '../../lib/simulator/protocol/message.ts'
import { expectFailure } from '../support/finding.ts'
import type { ProgramMain } from '../support/in-process-program.ts'
import { runPlan } from '../support/run.ts'

/** What a program compares to tell whether its state has changed. */
type Summarize<State> = (state: State) => unknown

function sendOnChange(node: Node, getSummary: () => unknown, getBody: () => Body) {
  let sent = ''
  node.every(3000, () => {
    const summary = JSON.stringify([getSummary()])
    if (summary !== sent) for (const peer of node.peers) node.send(peer, getBody())
    sent = summary
  })
}

/** Accepts the merges of both 4.1 and 4.2. */
const createSet =
  (summarize: Summarize<{ added: number[]; removed: number[]; visible: number[] }>) => (node: Node) => {
    const added = new Set<number>()
    const removed = new Set<number>()
    const read = () => [...added].filter((element) => !removed.has(element))
    node.on('read', () => ({ type: 'read_ok', elements: read() }))
    node.on('add', ({ element }) => {
      added.add(element)
      return { type: 'add_ok' }
    })
    node.on('merge', ({ elements, add_set = elements, remove_set = [] }) => {
      for (const element of add_set) added.add(element)
      for (const element of remove_set) removed.add(element)
      return { type: 'merge_ok' }
    })
    sendOnChange(
      node,
      () => summarize({ added: [...added], removed: [...removed], visible: read() }),
      () => ({ type: 'merge', add_set: [...added], remove_set: [...removed] }),
    )
  }

const createStore = (summarize: Summarize<Entry>) => (node: Node) => {
  const store: Record<string, Entry> = {}
  node.on('kv_read', ({ key }) => {
    const entry = store[key]
    if (!entry) throw node.error(20)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })
  node.on('kv_merge', ({ entries }) => {
    for (const [key, entry] of Object.entries<Entry>(entries))
      if (!store[key] || compareEntries(entry, store[key]) > 0) store[key] = entry
    return { type: 'kv_merge_ok' }
  })
  sendOnChange(
    node,
    () => Object.values(store).map(summarize),
    () => ({ type: 'kv_merge', entries: store }),
  )
}

const findFailures = (grader: Grader, program: ProgramMain, seed = 1) =>
  planRuns(grader, seed)
    .filter(({ scenario }) => scenario.name === 'last-merge')
    .flatMap(({ plan }) => evaluateRun(grader, runPlan(program, plan)).findings.filter(isRequiredFailure))

const ignoresTimestamps = createStore(({ value, node }) => [value, node])
const ignoresWriters = createStore(({ value, ts }) => [value, ts])

it.each([
  ['an element below the largest', gSet, createSet(({ added }) => Math.max(...added))],
  ['a tombstone', twoPhaseSet, createSet(({ added }) => added)],
  ['a tombstone that hides nothing', twoPhaseSet, createSet(({ visible }) => visible)],
  ['an entry for an existing key', lwwStore, createStore(() => true)],
  ['a new timestamp', lwwStore, ignoresTimestamps],
  ['a new node ID', lwwStore, ignoresWriters],
])('fails a program that overlooks %s', (_, grader, program) => {
  for (const seed of [1, 2, 3])
    expect(findFailures(grader, program, seed).map(({ check }) => check.id)).toContain('convergence')
})

it.each([
  ['4.1', gSet, createSet((state) => state)],
  ['4.2', twoPhaseSet, createSet((state) => state)],
  ['4.3', lwwStore, createStore((entry) => entry)],
])('%s passes a program that notices every change', (_, grader, program) => {
  expect(findFailures(grader, program)).toEqual([])
})

it('blames the silent node when a repeated value does not spread', () => {
  for (const program of [ignoresTimestamps, ignoresWriters]) {
    const { steps } = expectFailure(findFailures(lwwStore, program)[0]?.finding ?? { kind: 'holds' })
    expect(steps).toContainEqual(expect.objectContaining({ kind: 'missing', node: 'n1' }))
  }
})
