import { describe, expect, it } from 'vitest'
import flooding from '../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import gossipTimer from '../../exercises/2-gossip-protocol/3-gossip-timer/grader/grader.ts'
import { repairsBothSides } from '../../exercises/2-gossip-protocol/4-anti-entropy/grader/checks.ts'
import antiEntropy from '../../exercises/2-gossip-protocol/4-anti-entropy/grader/grader.ts'
import tuning from '../../exercises/2-gossip-protocol/5-tuning/grader/grader.ts'
import { crossesEachEdgeOnce } from '../../exercises/3-topology-aware-gossip/2-tree-failure/grader/checks.ts'
import { twoPhaseSet } from '../../exercises/4-epidemic-crdts/2-twopset/grader/checks.ts'
import siblings from '../../exercises/4-epidemic-crdts/4-lww-data-loss/grader/grader.ts'
import benchmark from '../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import { rejectsRemovesOfAbsentElements } from '../../exercises/shared/sets.ts'
import { applyRule } from '../../lib/rules/checks/finding.ts'
import { elementsObserver } from '../../lib/rules/scenarios/replicas.ts'
import type { Body, Node } from '../../lib/simulator/node/api.ts'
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
