import { expect, it } from 'vitest'
import lwwGrader from '../../../exercises/4-epidemic-crdts/3-lww-kv/grader/grader.ts'
import { listNameReductions } from '../../../lib/grading/shrink/name-reductions.ts'
import { planSchema } from '../../../lib/playground/play/plan-schema.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import { usesCustomEncoding } from '../../../lib/rules/checks/values/encoded-values.ts'
import { versionsContract } from '../../../lib/rules/scenarios/versions.ts'
import type { Body } from '../../../lib/simulator/protocol/message.ts'
import { epochMs } from '../../../lib/simulator/trace/clock.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import lwwSolution from '../../../solutions/4-epidemic-crdts/3-lww-kv/solution.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, runPlan, simulateProgram } from '../../support/run.ts'

const renameAll = (run: Run) =>
  listNameReductions(run, lwwGrader).reduce((plan, { rename }) => rename(plan), run.plan)
const send = (at: number, client: string, node: string, body: Body) => ({ at, client, node, body })
const listBodies = ({ operations }: Plan) => operations.map(({ body }) => body)

it('repeats a run with random peers, latencies and faults event for event', () => {
  const gossip: ProgramMain = (node) => {
    node.every(50, () => node.send(node.peers[Math.floor(node.random() * 2)] as string, { type: 'ping' }))
  }
  const run = simulateProgram(gossip, {
    nodes: ['n2', 'n5', 'n13'],
    latency: { kind: 'uniform', min: 5, max: 20 },
    loss: 0.3,
    // Shrinking removed n1, whose ID goes to n2.
    links: { 'n5>n2': { kind: 'constant', ms: 70 }, 'n1>n5': { kind: 'constant', ms: 99 } },
    deliveryDelays: { 'n2>n13#1': [300], 'n1>n13#2': [] },
    skew: { n1: 7, n5: 9 },
    faults: [
      { kind: 'partition', name: 'n13 isolated', from: 500, to: 700, links: [{ from: ['n13'], to: ['n2'] }] },
      { kind: 'crash', node: 'n5', at: 800, restartAt: 900 },
    ],
    until: 2000,
  })
  const plan = renameAll(run)
  const outline = ({ trace }: Run) => trace.events.map(({ kind, at }) => [kind, at])
  expect(plan).toMatchObject({ nodes: ['n1', 'n2', 'n3'], faults: [{ name: 'n3 isolated' }, { node: 'n2' }] })
  expect(plan.skew).toEqual({ n2: 9 })
  expect(outline(runPlan(gossip, plan))).toEqual(outline(run))
  expect(planSchema.safeParse(plan).success).toBe(true)
})

it('skips a short value that a message already contains', () => {
  const program: ProgramMain = (node) => {
    storeOnlyProgram(node)
    node.every(1000, () => node.send('n2', { type: 'ping', round: 1111 }))
  }
  const run = simulateProgram(program, { operations: [broadcast(100, 'n1', 824619)] })
  expect(listBodies(renameAll(run))).toEqual([{ type: 'broadcast', message: 2222 }])
})

it('renames the clients in a version vector', () => {
  const write = (context: { [client: string]: number }) => ({ type: 'vv_write', key: 'x', value: 1, context })
  const operations = [send(100, 'c4', 'n1', write({})), send(200, 'c9', 'n1', write({ c4: 1 }))]
  const run = simulateProgram(storeOnlyProgram, { contract: versionsContract, operations })
  expect(listBodies(renameAll(run))).toEqual([write({}), write({ c1: 1 })])
})

const merge = (key: string, value: Body[string], ts: number, node: string) =>
  ({ type: 'kv_merge', entries: { [key]: { value, ts, node } } }) as Body
const storeRun = simulateProgram(lwwSolution as ProgramMain, {
  nodes: ['n2', 'n4'],
  contract: lwwGrader.contract,
  observe: { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys: ['x', 'a b'] },
  operations: [
    send(100, 'c1', 'n2', merge('a b', 'text 824619', epochMs / 1000 + 0.51, 'n1')),
    send(100, 'c2', 'n2', merge('x', [824619], 9, 'n10')),
    send(500, 'c3', 'n4', { type: 'write', key: 'x', value: null }),
  ],
  until: 1000,
})

it("shortens a store's keys, values and timestamps", () => {
  const plan = renameAll(storeRun)
  expect(listBodies(plan).slice(0, 2)).toEqual([
    merge('y', 'apple', 1000.51, 'n3'),
    merge('x', 1111, 9, 'n4'),
  ])
  expect(plan.observe).toMatchObject({ keys: ['x', 'y'] })
  expect(runPlan(lwwSolution as ProgramMain, plan).exchanges('write')[0]?.reply.ts).toBe(1000.5)
})

it('can keep the IDs of nodes outside the cluster, unless the cluster takes them', () => {
  const plan = listNameReductions(storeRun, lwwGrader)[0]?.fallbacks?.[0]?.(storeRun.plan) as Plan
  expect(plan.nodes).toEqual(['n1', 'n2'])
  expect(listBodies(plan).slice(0, 2)).toMatchObject([
    { entries: { 'a b': { node: 'n4' } } },
    { entries: { x: { node: 'n10' } } },
  ])
})

it('picks values that are long enough to recognize inside a string', () => {
  const program: ProgramMain = (node) => {
    const values: unknown[] = []
    node.on('broadcast', ({ message }) => {
      values.push(message)
      node.send('n2', { type: 'gossip', json: JSON.stringify(values) })
      return { type: 'broadcast_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', messages: values }))
  }
  const run = simulateProgram(program, { operations: [broadcast(100, 'n1', 824619)], loss: 1 })
  expect(usesCustomEncoding(runPlan(program, renameAll(run)))).toBe(true)
})
