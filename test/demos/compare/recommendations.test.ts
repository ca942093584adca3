import { assert, describe, expect, it } from 'vitest'
import timerGrader from '../../../exercises/2-gossip-protocol/3-gossip-timer/grader.ts'
import treeGrader from '../../../exercises/3-topology-aware-gossip/1-tree-broadcast/grader.ts'
import hybridGrader from '../../../exercises/3-topology-aware-gossip/3-hybrid-gossip/grader.ts'
import { sum } from '../../../lib/common/collections.ts'
import { resolveTask } from '../../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { measureBroadcast, sumBytesBetween } from '../../../lib/demos/compare/broadcast-metrics.ts'
import { crdtClients } from '../../../lib/demos/compare/crdt-clients.ts'
import { createHalvesFault } from '../../../lib/demos/compare/halves.ts'
import { measureBroadcastProgram } from '../../../lib/demos/compare/own-broadcasts.ts'
import { measureCrdtProgram, measureEscrowProgram } from '../../../lib/demos/compare/own-crdts.ts'
import type { OwnComparison } from '../../../lib/demos/compare/own-programs.ts'
import type { OwnRunner } from '../../../lib/demos/compare/own-runs.ts'
import {
  listFaultTolerantTasks,
  recommendBroadcasts,
  recommendCrdts,
} from '../../../lib/demos/compare/recommendations.ts'
import { Run } from '../../../lib/grading/checks/run.ts'
import { loadGrader } from '../../../lib/grading/grader/load-grader.ts'
import { runBundle } from '../../../lib/grading/grader/run-plans.ts'
import timer from '../../../solutions/2-gossip-protocol/3-gossip-timer/solution.ts'
import tree from '../../../solutions/3-topology-aware-gossip/1-tree-broadcast/solution.ts'
import hybrid from '../../../solutions/3-topology-aware-gossip/3-hybrid-gossip/solution.ts'
import { bundleOrThrow, setUpHarness } from '../../runtime/sandbox/harness.ts'
import { runPlan } from '../../support/run.ts'
import { createBroadcastRow, createCosts, ownComparison } from '../../ui/own-comparison.ts'

const harness = await setUpHarness()

const toComparison = (broadcasts: OwnComparison['broadcasts']) => ({ ...ownComparison, broadcasts })

const recommend = (...broadcasts: OwnComparison['broadcasts']) =>
  recommendBroadcasts(toComparison(broadcasts)).map(({ condition, goal, program, ties }) =>
    [condition, goal, program.task, ...ties].join(' '),
  )

describe('on real runs', async () => {
  const programs = [
    { task: '2.3', main: timer, contract: timerGrader.contract },
    { task: '3.1', main: tree, contract: treeGrader.contract },
    { task: '3.3', main: hybrid, contract: hybridGrader.contract },
  ]
  /** By task, and then by seed and faults. A longer run replaces the short one that it extends. */
  const runs = new Map<string, Map<string, Run>>()
  const broadcasts: OwnComparison['broadcasts'] = []
  for (const { task, main, contract } of programs) {
    const own = new Map<string, Run>()
    const result = await measureBroadcastProgram(
      async (seed, plan) => {
        const run = runPlan(main, { ...plan, scenario: 'mine', seed })
        own.set(JSON.stringify([seed, plan.faults]), run)
        return run
      },
      contract,
      1,
    )
    if (typeof result === 'string') throw new Error(`${task}: ${result}`)
    runs.set(task, own)
    broadcasts.push({ task, slug: task, result })
  }

  /** Reads the condition from the plan, so that it doesn't depend on how the figures were labeled. */
  function getCondition({ plan }: Run): string {
    const [fault, ...others] = plan.faults
    if (others.length > 0 || plan.loss) return 'mixed'
    if (fault === undefined) return 'faultFree'
    if (fault.kind === 'crash') return fault.restartAt === undefined ? 'crash' : 'restart'
    if (fault.kind !== 'loss') return fault.kind
    const firstWrite = Math.min(
      ...plan.operations.flatMap(({ at, body }) => (body.type === 'broadcast' ? at : [])),
    )
    return fault.probability === 0.2 && fault.from <= firstWrite && plan.until <= fault.to
      ? 'loss'
      : 'other loss'
  }

  function remeasure(task: string, condition: string) {
    const matching = [...(runs.get(task)?.values() ?? [])].filter((run) => getCondition(run) === condition)
    expect(matching).toHaveLength(3)
    const average = (measure: (run: Run) => number) => sum(matching.map(measure)) / matching.length
    const countMessages = (run: Run) => {
      const to = Math.max(5950, ...run.events('learn').map(({ at }) => at))
      return run.messages().filter(({ event }) => 950 < event.at && event.at <= to).length
    }
    return {
      isComplete: matching.every((run) => measureBroadcast(run).lostValues === 0),
      messages: average(countMessages) / 16,
      latency: average((run) => measureBroadcast(run).medianMs ?? Number.POSITIVE_INFINITY),
    }
  }

  const recommendations = recommendBroadcasts(toComparison(broadcasts))

  it('recommends other programs with loss, which slows the hybrid down and breaks the tree', () => {
    expect(recommend(...broadcasts)).toEqual(['faultFree both 3.1', 'loss messages 3.3', 'loss latency 2.3'])
    expect(remeasure('3.3', 'faultFree').latency).toBeLessThan(remeasure('2.3', 'faultFree').latency)
  })

  it.each(recommendations)('computes $goal from the runs whose plan is $condition', (recommendation) => {
    const { condition, goal, program, costs } = recommendation
    const chosen = remeasure(program.task, condition)
    expect(chosen).toEqual({
      isComplete: true,
      messages: expect.closeTo(costs.messagesPerValue),
      latency: expect.closeTo(costs.medianMs),
    })
    const rivals = programs
      .map(({ task }) => remeasure(task, condition))
      .filter(({ isComplete }) => isComplete)
    for (const cost of ['messages', 'latency'] as const)
      if (goal === cost || goal === 'both')
        expect(chosen[cost]).toBe(Math.min(...rivals.map((rival) => rival[cost])))
  })

  it('calls a program fault-tolerant only if it delivered every value in runs with each fault', () => {
    const tolerant = programs.filter(({ task }) =>
      ['loss', 'crash', 'restart', 'partition'].every((fault) => remeasure(task, fault).isComplete),
    )
    expect(tolerant.map(({ task }) => task)).toEqual(['2.3', '3.3'])
    expect(listFaultTolerantTasks(toComparison(broadcasts))).toEqual(['2.3', '3.3'])
  })
})

describe('CRDTs on real runs', () => {
  /** Measures a task's solution, and keeps every run. */
  async function measure(number: string) {
    const task = resolveTask(number, { cwd: process.cwd() })
    const { contract } = await loadGrader(findPackageRoot(), task)
    const bundle = await bundleOrThrow(solutionFile(task))
    const runs: Run[] = []
    const run: OwnRunner = async (seed, plan) => {
      const traces = await runBundle(harness.sandbox, bundle, [{ ...plan, scenario: 'mine', seed }])
      runs.push(...traces.map((trace) => new Run(trace)))
      return runs.at(-1)
    }
    const toRows = <Figures extends object>(result: Figures | string) =>
      typeof result === 'string' ? expect.unreachable(result) : [{ task: number, slug: task.slug, result }]
    const client = crdtClients[number]
    const [recommendation] = recommendCrdts({
      ...ownComparison,
      crdts: client ? toRows(await measureCrdtProgram({ run, contract, client }, 1)) : [],
      escrow: client ? [] : toRows(await measureEscrowProgram(run, contract, 1)),
    })
    return { recommendation, runs }
  }

  it.each([
    ['4.1', 10],
    ['4.3', 5],
    ['4.4', 10],
    ['4.5', 5],
    ['5.5', 10],
  ])('computes the figures of %s from runs with updates on both sides of a partition', async (task, kept) => {
    const { recommendation, runs } = await measure(task)
    const partitioned = runs.filter((run) => run.partitions.length > 0)
    expect(partitioned).toHaveLength(3)
    for (const { partitions, plan } of partitioned) {
      const updates = plan.operations.filter(({ at }) =>
        partitions.some(({ from, to }) => from < at && at < to),
      )
      expect(updates).toHaveLength(10)
      expect(updates.filter(({ node }) => ['n1', 'n2'].includes(node))).toHaveLength(5)
    }
    const bytesPerUpdate = sum(partitioned.map((run) => sumBytesBetween(run, 0, 5000))) / 3 / 10
    expect(recommendation).toEqual({
      task,
      workload: 'conflicts',
      kept,
      bytesPerUpdate: expect.closeTo(bytesPerUpdate),
    })
  })

  it.each([
    ['4.2', 0],
    ['5.3', 5],
  ])('counts the re-adds of %s in a run without faults', async (task, reAdded) => {
    const { recommendation, runs } = await measure(task)
    const withRemoves = runs.filter((run) => run.requests('remove').length > 0)
    expect(withRemoves.map(({ plan }) => plan.faults)).toEqual([[]])
    expect(withRemoves[0]?.exchanges('read').at(-1)?.reply.elements).toHaveLength(reAdded)
    expect(recommendation).toEqual({ task, workload: 're-adds', reAdded })
  })

  it("counts escrow's buyers on the smaller side of a partition that outlasts them", async () => {
    const {
      recommendation,
      runs: [run],
    } = await measure('5.4')
    assert(run)
    const buys = run.requests('buy')
    expect(new Set(buys.map(({ node }) => node))).toEqual(new Set(['n1', 'n2']))
    expect(run.plan.faults).toEqual([createHalvesFault(run.nodes, { from: 100, to: run.endsAt })])
    const sold = buys.filter(({ reply }) => reply?.body.type === 'buy_ok').length
    expect(recommendation).toEqual({ task: '5.4', workload: 'buyers', sold, rejected: buys.length - sold })
  })
})

it('ranks programs by their figures under each condition, whatever their task', () => {
  expect(
    recommend(
      createBroadcastRow('1.2 tree', 15, 60, { loss: 0.5 }),
      createBroadcastRow('1.1 a', 300, 10, {}, createCosts(30, 2000)),
      createBroadcastRow('2.4 b', 30, 2000, {}, createCosts(300, 10)),
      createBroadcastRow('3.1 c', 400, 500, {}, createCosts(40, 50)),
    ),
  ).toEqual([
    'faultFree messages 1.2',
    'faultFree latency 1.1',
    'loss messages 1.1',
    'loss latency 2.4',
    'loss product 3.1',
  ])
})

it('names the programs that are nearly as good', () => {
  const rows = [createBroadcastRow('1.3 a', 30, 100), createBroadcastRow('2.3 b', 31, 104)]
  expect(recommend(...rows)).toEqual(['faultFree both 1.3 2.3', 'loss both 1.3 2.3'])
})

it('claims no ranking for a single program, and never recommends one that missed values or stopped', () => {
  const tree = createBroadcastRow('1.2 tree', 15, 60, { loss: null })
  const incomplete = createBroadcastRow('2.1 fanout', 3, 10, { faultFree: 0.8, loss: 0.7 })
  expect(recommend(tree, incomplete)).toEqual(['faultFree delivery 1.2'])
})

it("doesn't count a stopped run or a nearly complete one as survived", () => {
  const rows = [{ partition: null }, { crash: 0.999 }].map((delivered) =>
    createBroadcastRow('1.2 tree', 15, 60, delivered),
  )
  expect(listFaultTolerantTasks(toComparison(rows))).toEqual([])
})
