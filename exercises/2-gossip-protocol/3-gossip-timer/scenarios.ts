import { fail, formatTime, holds, type Problem, type Scenario, step } from '#checks'
import {
  broadcastRequest,
  buildPeriodicPlan,
  configureRequest,
  generatedScenario,
  nodeIds,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readAllNodes,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, Plan, PlanDraft } from '#trace'
import { messageLossGoal } from '../../shared-scenarios.ts'
import { drawBroadcasts } from '../generated-broadcasts.ts'
import { deadlineMs, loss, pullDeadlineMs } from './bounds.ts'

/** A correct program sends at most about 4,000 messages. */
const caps = { messages: 15_000 }

/** Broadcasts to random nodes, about 150 ms apart. */
function scheduleBroadcasts(rng: Rng, nodes: string[], count: number, from: number): TimedRequest[] {
  return randomDistinctValues(rng, count).map((message, index) =>
    broadcastRequest(from + 150 * index + randInt(rng, 0, 99), pickRandom(rng, nodes), message),
  )
}

function isolateAllNodes(nodes: string[], from: number, to: number): Fault {
  return { kind: 'partition', name: 'all isolated', from, to, links: [{ from: nodes, to: nodes }] }
}

type PlanOptions = Partial<Plan> & {
  requests: TimedRequest[]
  lastAt: number
  settleMs: number
  lingerMs?: number
}

function buildPlan(
  nodes: string[],
  { requests, lastAt, settleMs, lingerMs = 500, ...planOverrides }: PlanOptions,
): PlanDraft {
  const readAt = lastAt + settleMs + 20
  return buildPeriodicPlan(nodes, [...requests, ...readAllNodes(readAt, nodes)], {
    caps,
    until: readAt + lingerMs,
    ...planOverrides,
  })
}

const lossyScenario = (name: string, size: number, title: string): Scenario => ({
  name,
  title,
  seeds: 1,
  plan(rng) {
    const nodes = nodeIds(size)
    return buildPlan(nodes, {
      requests: scheduleBroadcasts(rng, nodes, 5, 300),
      lastAt: 1000,
      settleMs: deadlineMs,
      loss,
    })
  },
  coverageGoals: [messageLossGoal],
})

export const scenarios: Scenario[] = [
  lossyScenario('lossy-2', 2, 'Two nodes with 30% message loss.'),
  lossyScenario('lossy-25', 25, 'Twenty-five nodes with 30% message loss.'),
  {
    name: 'timer-alone',
    title: 'Five nodes, all isolated for one second while clients broadcast values.',
    seeds: 1,
    plan(rng) {
      const nodes = nodeIds(5)
      return buildPlan(nodes, {
        requests: scheduleBroadcasts(rng, nodes, 4, 350),
        lastAt: 1301,
        settleMs: deadlineMs,
        faults: [isolateAllNodes(nodes, 251, 1301)],
      })
    },
  },
  {
    name: 'late-join',
    title: 'Nine nodes. One starts four seconds late and gets no values from clients.',
    seeds: 1,
    plan(rng) {
      const nodes = nodeIds(9)
      const [lateNode = '', ...initialNodes] = toShuffled(rng, nodes)
      return buildPlan(nodes, {
        requests: scheduleBroadcasts(rng, initialNodes, 4, 300),
        lastAt: 4500,
        settleMs: deadlineMs,
        faults: [{ kind: 'crash', node: lateNode, at: 1, restartAt: 4500 }],
      })
    },
  },
  {
    name: 'reconfigured',
    title: 'Six nodes converge. Then clients change fanouts and intervals.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(6)
      const [b = '', c = '', d = '', e = ''] = toShuffled(rng, nodes)
      const jitter = () => randInt(rng, 0, 199)
      return buildPlan(nodes, {
        requests: [
          ...scheduleBroadcasts(rng, nodes, 2, 300),
          configureRequest(50, e, 2, 500),
          configureRequest(4000 + jitter(), b, 3, 100),
          configureRequest(4000 + jitter(), c, 1, 1000),
          configureRequest(4000 + jitter(), d, 2, 200),
          configureRequest(4600 + jitter(), d, 2, 200),
          configureRequest(8000 + jitter(), c, 3, 100),
          configureRequest(8000 + jitter(), b, 4, 700),
          configureRequest(8000 + jitter(), e, 9, 200),
        ],
        lastAt: 8200,
        settleMs: 3000,
        lingerMs: 3000,
      })
    },
  },
  {
    name: 'one-active',
    title: 'Five nodes. Four are slowed to one round per minute, and the fifth keeps its interval.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(5)
      const [, ...slowNodes] = toShuffled(rng, nodes)
      return buildPlan(nodes, {
        requests: [
          ...slowNodes.map((node, index) => configureRequest(11 + index, node, 2, 60_000)),
          ...scheduleBroadcasts(rng, slowNodes, 4, 350),
        ],
        lastAt: 1301,
        settleMs: pullDeadlineMs,
        faults: [isolateAllNodes(nodes, 251, 1301)],
      })
    },
  },
  generatedScenario({
    seeds: 6,
    faultModel: {
      nodes: { min: 2, max: 6 },
      latency: { kind: 'uniform', min: 5, max: 20 },
      startMs: { min: 50, max: 2000 },
      maxPhases: 2,
      partitions: { durationMs: { min: 200, max: 60_000 } },
      loss,
    },
    workload(rng, schedule) {
      const { nodes, endsAt } = schedule
      return buildPlan(nodes, {
        requests: drawBroadcasts(rng, schedule),
        lastAt: endsAt,
        faultFreeAt: endsAt,
        settleMs: deadlineMs,
        lingerMs: 100,
      })
    },
  }),
]

export const problem: Problem = {
  task: '2.1',
  name: 'A node that starts late catches up',
  plan: () =>
    buildPeriodicPlan(nodeIds(4), [broadcastRequest(100, 'n1', 42)], {
      faults: [{ kind: 'crash', node: 'n4', at: 1, restartAt: 1000 }],
      until: 1000 + deadlineMs,
    }),
  evaluate({ trace, index }) {
    const start = trace.events.findLast((event) => event.kind === 'start')
    const last = index.serverMessages.at(-1)
    if (start === undefined || last === undefined || last.event.at >= start.at) return holds
    return fail({
      reason: 'value-missing',
      message: `n4 started at ${formatTime(start.at)} and never got 42. The other nodes had stopped gossiping at ${formatTime(last.event.at)}.`,
      value: 42,
      steps: [
        step.event(last.event, `${last.event.src} sent the last message of the run.`, 42),
        step.event(start, 'n4 started.'),
        step.missing(trace.end.at, 'No node ever sent 42 again.', { node: 'n4', value: 42 }),
      ],
    })
  },
}
