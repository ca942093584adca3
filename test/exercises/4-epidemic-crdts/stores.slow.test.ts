// One store that speaks the protocols of 4.3 to 4.5, so that each defect is tried on all three graders.

import { describe, expect, it } from 'vitest'
import lwwGrader from '../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import versionsGrader from '../../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/grader.ts'
import benchmarkGrader from '../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import { evaluateRun, isRequiredFailure } from '../../../lib/grading/evaluate/evaluate.ts'
import { listUnobservedKeys, observeFailingKeys } from '../../../lib/grading/evaluate/unobserved-keys.ts'
import { readEveryKey } from '../../../lib/rules/scenarios/key-reads.ts'
import { times } from '../../../lib/rules/scenarios/sampling.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { isRecord, type Json } from '../../../lib/simulator/protocol/message.ts'
import type { KeyObserverConfig, Plan } from '../../../lib/simulator/trace/plan.ts'
import { createFakeBundle } from '../../support/in-process-sandbox.ts'
import { runPlan } from '../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../support/task-grading.ts'

type Entry = { value: Json; micros: number; node: string; vc: Json }

type Defect = {
  counterSize?: number
  /** Gossip waits until no client has written for this long. */
  debounceMs?: number
  shouldSend?(key: string, value: Json): boolean
  receiveValue?(value: Json, old: Json): Json
}

const createStore = (defect: Defect) => (node: Node) => {
  const {
    counterSize = 1000,
    debounceMs = 0,
    shouldSend = () => true,
    receiveValue = (value) => value,
  } = defect
  const store = new Map<string, Entry>()
  const counts = new Map<string, number>()
  let writtenAt = 0
  const wins = (a: Entry, b?: Entry) =>
    !b || a.micros > b.micros || (a.micros === b.micros && a.node > b.node)
  for (const type of ['write', 'vv_write', 'bench_write'])
    node.on(type, ({ key, value }, { src }) => {
      writtenAt = node.now()
      const last = store.get(key)?.micros ?? 0
      const micros = Math.max(writtenAt * 1000, last - (last % 1000) + (((last % 1000) + 1) % counterSize))
      const count = (counts.get(`${src} ${key}`) ?? 0) + 1
      counts.set(`${src} ${key}`, count)
      const entry = { value, micros, node: node.id, vc: { [src]: count } }
      if (wins(entry, store.get(key))) store.set(key, entry)
      return { type: `${type}_ok`, ts: micros / 1e6, vc: entry.vc }
    })
  for (const type of ['kv_read', 'vv_read', 'bench_read'])
    node.on(type, ({ key }) => {
      const entry = store.get(key)
      if (entry === undefined) return { type: 'error', code: 20 }
      return { type: `${type}_ok`, key, value: entry.value, ts: entry.micros / 1e6, values: [entry] }
    })
  node.on('set_mode', () => ({ type: 'set_mode_ok' }))
  node.on('state', ({ entries }) => {
    for (const [key, entry] of entries) {
      const old = store.get(key)
      if (wins(entry, old))
        store.set(key, old ? { ...entry, value: receiveValue(entry.value, old.value) } : entry)
    }
  })
  node.every(450, () => {
    if (debounceMs > 0 && node.now() - writtenAt < debounceMs) return
    const entries = [...store].filter(([key, { value }]) => shouldSend(key, value))
    for (const peer of node.peers) node.send(peer, { type: 'state', entries })
  })
}

/** The positions of these runs in a grading. */
const [completeRun, hotRun] = [3, 20]

describe.each([
  { task: '4.3', grader: lwwGrader, generated: 'generated' },
  { task: '4.4', grader: versionsGrader, generated: 'generated-lww' },
  { task: '4.5', grader: benchmarkGrader, generated: 'generated' },
])('$task', ({ grader, generated }) => {
  function grade(defect: Defect, plan: Plan) {
    const operations = plan.operations.filter(({ body }) => body.type !== 'bench_report')
    return findFailedChecks(grader, runPlan(createStore(defect), { ...plan, operations }))
  }

  it.each([completeRun, hotRun])('passes a correct store in generated run %i', (run) => {
    expect(grade({}, buildScenarioPlan(grader, generated, 1000 + run))).toEqual([])
  })

  it.each<[string, number, Defect]>([
    ['never sends a key with a comma', completeRun, { shouldSend: (key) => !key.includes(',') }],
    ['keeps the old value for a null', completeRun, { receiveValue: (value, old) => value ?? old }],
    [
      'merges objects',
      completeRun,
      { receiveValue: (value, old) => (isRecord(value) && isRecord(old) ? { ...old, ...value } : value) },
    ],
    ['has an 8-bit counter', hotRun, { counterSize: 256 }],
  ])('fails a store that %s', (_, run, defect) => {
    for (const seed of [1000, 2000, 3000])
      expect(grade(defect, buildScenarioPlan(grader, generated, seed + run))).not.toEqual([])
  })

  it('finds one lost key in a backlog, and explains it from a run that observes it', async () => {
    const program = createStore({ shouldSend: (key) => key !== 'k64' })
    const evaluation = evaluateRun(grader, runPlan(program, buildScenarioPlan(grader, 'backlog')))
    expect(listUnobservedKeys(evaluation)).toEqual(['k64'])
    const sandbox: ProgramRunner = {
      run: async (_, plans, onTrace) => onTrace(runPlan(program, plans.at(0) as Plan).trace, 0),
    }
    const observed = await observeFailingKeys(
      { grader, sandbox, program: createFakeBundle('store') },
      evaluation,
    )
    expect(observed.findings.find(isRequiredFailure)?.finding).toMatchObject({
      value: 'k64 = 1064',
      steps: expect.arrayContaining([
        expect.objectContaining({ kind: 'missing', link: { from: 'n1', to: 'n2' } }),
      ]),
    })
  })

  describe.each([{ keys: ['x'] }, { keys: ['other'] }])('observing $keys', ({ keys }) => {
    function planWrites(writes: [at: number, key: string, value: number][]): Plan {
      const base = buildScenarioPlan(grader, 'backlog')
      const operations = writes.map(([at, key, value]) => ({
        at,
        client: 'c1',
        node: 'n1',
        body: { type: grader.writeType as string, key, value, context: {} },
      }))
      const observe = { ...(base.observe as KeyObserverConfig), keys }
      return { ...base, ...readEveryKey({ ...base, operations, observe, faults: [], until: 14_000 }, 13_900) }
    }

    it("doesn't extend a key's deadline for writes to another key", () => {
      const planLoad = (count: number) =>
        planWrites([
          [100, 'x', 1000],
          ...times(count, (i): [number, string, number] => [500 * (i + 1), 'y', 2000 + i]),
        ])
      expect(grade({ debounceMs: 600 }, planLoad(7))).toEqual([])
      expect(grade({ debounceMs: 600 }, planLoad(11))).toEqual(['convergence'])
    })

    it('judges a lost write before a later one replaces it', () => {
      const losesFirst: Defect = { shouldSend: (_, value) => value !== 1000 }
      const planOverwrite = (at: number) =>
        planWrites([
          [100, 'x', 1000],
          [at, 'x', 2000],
        ])
      expect(grade(losesFirst, planOverwrite(5000))).toEqual([])
      expect(grade(losesFirst, planOverwrite(5200))).toEqual(['convergence'])
    })

    it('lets a client write an old value again', () => {
      expect(
        grade({}, planWrites([1000, 2000, 1000].map((value, i) => [100 + 1000 * i, 'x', value]))),
      ).toEqual([])
    })
  })
})
