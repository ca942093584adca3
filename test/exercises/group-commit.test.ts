import { describe, expect, it } from 'vitest'
import flooding from '../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import gossipTimer from '../../exercises/2-gossip-protocol/3-gossip-timer/grader/grader.ts'
import { repairsBothSides } from '../../exercises/2-gossip-protocol/4-anti-entropy/grader/checks.ts'
import antiEntropy from '../../exercises/2-gossip-protocol/4-anti-entropy/grader/grader.ts'
import tuning from '../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import { crossesEachEdgeOnce } from '../../exercises/3-topology-aware-gossip/2-tree-failure/grader/checks.ts'
import { twoPhaseSet } from '../../exercises/4-epidemic-crdts/2-twopset/grader/checks.ts'
import {
  assignsVectors,
  findFinalReads,
} from '../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/checks.ts'
import siblings from '../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/grader.ts'
import { findTransitions } from '../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/model.ts'
import benchmark from '../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import { rejectsRemovesOfAbsentElements } from '../../exercises/shared/sets.ts'
import { applyRule } from '../../lib/rules/checks/finding.ts'
import { addLimitRuns } from '../../lib/rules/grader/add-limit-runs.ts'
import { truncatePlan } from '../../lib/rules/scenarios/live-plan.ts'
import { elementsObserver } from '../../lib/rules/scenarios/replicas.ts'
import { observeVersions } from '../../lib/rules/scenarios/versions.ts'
import type { Body, Node } from '../../lib/simulator/node/api.ts'
import type { Json } from '../../lib/simulator/protocol/message.ts'
import floodingSolution from '../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import gossipTimerSolution from '../../solutions/2-gossip-protocol/3-gossip-timer/solution.ts'
import antiEntropySolution from '../../solutions/2-gossip-protocol/4-anti-entropy/solution.ts'
import tuningSolution from '../../solutions/2-gossip-protocol/5-tuning/solution.ts'
import siblingsSolution from '../../solutions/4-epidemic-crdts/4-lww-data-loss/solution.ts'
import benchmarkSolution from '../../solutions/4-epidemic-crdts/5-kv-benchmark/solution.ts'
import type { ProgramMain } from '../support/in-process-program.ts'
import { runPlan, simulateProgram } from '../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../support/task-grading.ts'
import { simulateTree } from './3-topology-aware-gossip/2-tree-failure/fixtures.ts'

/** The program, with every message except reads and setup queued until a timer handles the whole queue. */
const withGroupCommit =
  (main: ProgramMain, { everyMs = 0, ignores = '' } = {}): ProgramMain =>
  (node) => {
    const jobs: (() => void)[] = []
    const commit = () => {
      for (const job of jobs.splice(0)) job()
    }
    if (everyMs > 0) node.every(everyMs, commit)
    const on: Node['on'] = (type, handle) =>
      node.on(type, (body, message) => {
        if (/read|stats|topology/.test(type)) return handle(body, message)
        if (type === ignores) return undefined
        if (everyMs === 0 && jobs.length === 0) node.after(8, commit)
        jobs.push(() => {
          const reply = handle(body, message)
          if (reply) node.reply(message, reply as Body)
        })
        return undefined
      })
    main({ ...node, on })
  }

it.each([
  ['1.1', 'same-value-twice', 1001, flooding, floodingSolution],
  ['2.3', 'reconfigured', 1002, gossipTimer, gossipTimerSolution],
  ['2.4', 'generated', 1003, antiEntropy, antiEntropySolution],
  ['2.5', 'configured', 1001, tuning, tuningSolution],
  ['4.4', 'race-lww', 1002, siblings, siblingsSolution],
  ['4.5', 'replicas-25-partition', 1001, benchmark, benchmarkSolution],
])("%s's solution passes %s with a group commit", (_, name, seed, grader, solution) => {
  const run = runPlan(withGroupCommit(solution as ProgramMain), buildScenarioPlan(grader, name, seed))
  expect(findFailedChecks(grader, run)).toEqual([])
  const goals = grader.scenarios.find((scenario) => scenario.name === name)?.coverageGoals ?? []
  expect(goals.filter(({ isMet }) => !isMet(run))).toEqual([])
})

describe('4.4, if a ticker holds back the clients', () => {
  const grader = addLimitRuns(siblings, [
    { quantity: 'keys', amount: 300 },
    { quantity: 'repeats', amount: 600 },
  ])
  const simulate = (name: string, seed: number, everyMs: number) =>
    runPlan(
      withGroupCommit(siblingsSolution as ProgramMain, { everyMs }),
      buildScenarioPlan(grader, name, seed),
    )

  it.each([
    ['limit-repeats', 1001, 23],
    ['script-vv', 1001, 1000],
  ])('passes %s (seed %i) with a tick of %i ms', (name, seed, everyMs) => {
    const run = simulate(name, seed, everyMs)
    expect(findFailedChecks(grader, run)).toEqual([])
    expect(run.requests().filter(({ reply }) => reply)).toHaveLength(run.plan.operations.length)
  })

  it('still checks that every key of the limit run converges', () => {
    const run = simulate('limit-keys-2', 1001, 50)
    expect(findFailedChecks(grader, run)).toEqual([])
    const keys = findFinalReads(run).map(({ read }) => read.key)
    expect(new Set(keys).size).toBe(300)
  })

  it.each([
    ['limit-keys', 1001, 50],
    ['limit-repeats', 1001, 1000],
    ['generated-lww', 1020, 50],
  ])('reads every written key of %s (seed %i) in time, with a tick of %i ms', (name, seed, everyMs) => {
    const run = simulate(name, seed, everyMs)
    expect(findFailedChecks(grader, run)).toEqual([])
    expect(run.endsAt).toBe(run.plan.until)
    const written = run.requests().filter(({ request }) => request.type === 'vv_write')
    const read = findFinalReads(run).map(({ read }) => read.key)
    expect(new Set(read)).toEqual(new Set(written.map(({ request }) => request.key)))
  })

  it('has one client write all of the keys, for a node that replies at once', () => {
    const run = runPlan(siblingsSolution as ProgramMain, buildScenarioPlan(grader, 'limit-keys'))
    const writes = run
      .requests()
      .filter(({ client, request }) => client === 'c1' && request.type === 'vv_write')
    expect(new Set(writes.map(({ request }) => request.key)).size).toBe(300)
  })

  it.each([
    ['replaced', 'milk', 10],
    ['ignored', 'bread', 150],
  ])('blames the tick that %s a write, and not its arrival', (_, lost, gapMs) => {
    const keepsOneWrite: ProgramMain = (node) => {
      let values: Json[] = []
      node.on('vv_read', () => ({ type: 'vv_read_ok', values }))
      node.on('vv_write', ({ value }, { src }) => {
        const vc = { [src]: 1 }
        if (value === 'milk' || lost === 'milk') values = [{ value: value as Json, vc }]
        return { type: 'vv_write_ok', vc }
      })
    }
    const operations = ['milk', 'bread'].map((value, index) => ({
      at: 10 + gapMs * index,
      client: `c${index + 1}`,
      node: 'n1',
      body: { type: 'vv_write', key: 'cart', value, context: {} },
    }))
    const plan = { ...buildScenarioPlan(grader, 'script-vv'), operations, observe: observeVersions(['cart']) }
    const run = runPlan(withGroupCommit(keepsOneWrite, { everyMs: 100 }), plan)
    const blamed = findTransitions(run, 'cart', 'n1').filter(({ wrong }) => wrong.length > 0)
    expect(blamed).toMatchObject([{ trigger: { kind: 'timer' }, wrong: [{ value: lost }] }])
  })

  it.each([
    ['accepts a count that follows a context that was sent too early', 150, 3, { kind: 'holds' }],
    ['accepts the plain count then too', 150, 2, { kind: 'holds' }],
    ['rejects any other count', 150, 4, { reason: 'wrong-vector' }],
    ['rejects a skipped count if the context came later', 900, 3, { reason: 'wrong-vector' }],
  ])('%s', (_, contextAt, secondCount, expected) => {
    const counts: Record<string, number> = { milk: 1, eggs: secondCount, jam: 1 }
    const program: ProgramMain = (node) => {
      node.on('vv_read', () => ({ type: 'vv_read_ok', values: [] }))
      node.on('vv_write', ({ value, context }, { src }) => ({
        type: 'vv_write_ok',
        vc: { ...(context as object), [src]: counts[value as string] as number },
      }))
    }
    const write = (at: number, client: string, value: string, context = {}) => ({
      at,
      client,
      node: 'n1',
      body: { type: 'vv_write', key: 'cart', value, context },
    })
    // c1 can't send "eggs" until the tick at 200 ms has replied to "milk".
    const operations = [
      write(10, 'c1', 'milk'),
      write(50, 'c1', 'eggs'),
      write(contextAt, 'c2', 'jam', { c1: 2 }),
    ]
    const plan = { ...buildScenarioPlan(grader, 'script-vv'), operations }
    const run = runPlan(withGroupCommit(program, { everyMs: 200 }), plan)
    expect(applyRule(assignsVectors, run)).toMatchObject(expected)
  })

  it('stops a playground at the chosen time, although a client is waiting', () => {
    const program = withGroupCommit(siblingsSolution as ProgramMain, { everyMs: 23 })
    const plan = truncatePlan(buildScenarioPlan(grader, 'limit-repeats'), 500)
    expect(runPlan(program, plan).endsAt).toBe(500)
  })
})

it.each([
  ['', { kind: 'holds' }],
  ['missing', { reason: 'pull-only' }],
])(
  '2.4 tells the sides of an exchange apart if a ticker handles its messages, except "%s"',
  (ignores, expected) => {
    const program = withGroupCommit(antiEntropySolution as ProgramMain, { everyMs: 23, ignores })
    const operations = Array.from({ length: 20 }, (_, index) => ({
      at: 100 + 400 * index,
      client: 'c1',
      node: `n${1 + (index % 6)}`,
      body: { type: 'broadcast', message: 1000 + index },
    }))
    const run = simulateProgram(program, { nodes: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'], operations })
    expect(applyRule(repairsBothSides, run)).toMatchObject(expected)
  },
)

describe('a remove that is committed in a group', () => {
  /** A single replica that gives the removes these replies, whatever it holds. */
  function judge(requests: [number, string][], replies: string[], removeCancels = twoPhaseSet.removeCancels) {
    const program: ProgramMain = (node) => {
      let isPresent = false
      node.on('add', () => {
        isPresent = true
        return { type: 'add_ok' }
      })
      node.on('remove', () => {
        isPresent = false
        return replies.shift() === 'ok' ? { type: 'remove_ok' } : { type: 'error', code: 20 }
      })
      node.on('read', () => ({ type: 'read_ok', elements: isPresent ? [7] : [] }))
    }
    const run = simulateProgram(withGroupCommit(program), {
      nodes: ['n1'],
      contract: {},
      observe: elementsObserver,
      operations: requests.map(([at, type]) => ({
        at,
        client: `c${at}`,
        node: 'n1',
        body: { type, element: 7 },
      })),
    })
    return rejectsRemovesOfAbsentElements({ ...twoPhaseSet, removeCancels }, { checksModel: true }).evaluate(
      run,
    )
  }
  const add = (at: number): [number, string] => [at, 'add']
  const remove = (at: number): [number, string] => [at, 'remove']

  it.each(['ok', 'error'])('may reply %s if it overlaps the add', (reply) => {
    expect(judge([add(10), remove(12)], [reply])).toEqual({ kind: 'holds' })
  })

  it("can't succeed without an add", () => {
    expect(judge([remove(12)], ['ok'])).toMatchObject({ reason: 'invalid-remove-accepted' })
  })

  it("can't succeed after the add's group has removed the element", () => {
    const finding = judge([add(10), remove(12), remove(50)], ['ok', 'ok'])
    expect(finding).toMatchObject({ reason: 'invalid-remove-accepted', at: 50 })
  })

  it('may fail between another remove and an add, if elements can return', () => {
    const requests = [add(10), remove(50), remove(51), add(52)]
    expect(judge(requests, ['ok', 'error'], 'observed')).toEqual({ kind: 'holds' })
  })
})

describe("3.2's tree check, if nodes store a value after they forward it", () => {
  const storesLater =
    (encode: (value: number) => number | string): ProgramMain =>
    (node) => {
      const index = node.nodeIds.indexOf(node.id)
      const neighbors = node.nodeIds.filter((_, other) => Math.abs(other - index) === 1)
      const stored: number[] = []
      const forward = (value: number, src: string) => {
        for (const peer of neighbors)
          if (peer !== src) node.send(peer, { type: 'forward', value: encode(value) })
      }
      node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
      node.on('broadcast', ({ message }, { src }) => {
        stored.push(message)
        forward(message, src)
        return { type: 'broadcast_ok' }
      })
      node.on('forward', ({ value }, { src }) => {
        forward(Number(value), src)
        // n2 stores the value after n3, which got it from n2.
        node.after(node.id === 'n2' ? 50 : 1, () => stored.push(Number(value)))
      })
      node.on('read', () => ({ type: 'read_ok', messages: stored }))
    }

  it.each([
    ['holds', (value: number) => value, { kind: 'holds' }],
    [
      'still rejects an encoded value',
      (value: number) => `0x${value.toString(16)}`,
      { reason: 'encoded-value' },
    ],
  ])('%s', (_, encode, expected) => {
    const run = simulateTree(storesLater(encode), [[1100, 'n1', 4242]], [], { size: 3 })
    expect(applyRule(crossesEachEdgeOnce, run)).toMatchObject(expected)
  })
})
