import {
  basicRuns,
  broadcastRequest,
  configureRequest,
  createLimitRuns,
  definePlans,
  generatedScenario,
  isolateAll,
  nodeIds,
  periodicDefaults,
  pickRandom,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  type Scenario,
  times,
  toShuffled,
} from '#scenarios'
import {
  drawBroadcastsAroundCrashes,
  restartingCluster,
  sortByTime,
  toBroadcastSetup,
  toBroadcasts,
} from '../../../shared/generated-broadcasts.ts'
import {
  lookalikeBroadcasts,
  messageLossGoal,
  midExchangeBroadcasts,
  secondRestartScenario,
} from '../../../shared/scenarios.ts'
import { listEdgeFanouts } from '../../../shared/settings.ts'
import { deadlineMs, pullDeadlineMs } from './checks.ts'

export const loss = 0.3

/** A correct program sends at most about 4,000 messages. */
const plan = definePlans({ ...periodicDefaults, caps: { messages: 15_000 }, lingerMs: 500 })

/** Just after the deadline that starts at `lastAt`. */
const afterDeadline = (lastAt: number, withinMs = deadlineMs) => lastAt + withinMs + 20

/** Broadcasts to random nodes, about 150 ms apart. */
const broadcasts = (rng: Rng, nodes: string[], count: number, from: number) =>
  randomDistinctValues(rng, count).map((value, index) =>
    broadcastRequest(from + 150 * index + randInt(rng, 0, 99), pickRandom(rng, nodes), value),
  )

const lossyScenario = (nodes: string[], title: string): Scenario => ({
  name: `lossy-${nodes.length}`,
  title,
  coverageGoals: [messageLossGoal],
  plan: (rng) => plan({ nodes, requests: broadcasts(rng, nodes, 5, 300), loss, readAt: afterDeadline(1000) }),
})

export const scenarios: Scenario[] = [
  lossyScenario(nodeIds(2), 'Two nodes with 30% message loss.'),
  { ...lossyScenario(nodeIds(25), 'Twenty-five nodes with 30% message loss.'), seeds: 3 },
  {
    name: 'isolated',
    title: 'Five nodes, all isolated for one second while two of them receive 110 values.',
    plan(rng) {
      const nodes = nodeIds(5)
      // Enough values to expose a round that carries only some of them.
      const requests = randomBroadcasts(rng, nodes.slice(0, 2), { count: 110, from: 350, everyMs: 5 })
      return plan({ nodes, requests, faults: [isolateAll(nodes, 251, 1301)], readAt: afterDeadline(1301) })
    },
  },
  {
    name: 'late-join',
    title: 'Nine nodes. One starts four seconds late and gets no values from clients.',
    seeds: 3,
    plan(rng) {
      const [lateNode = '', ...initialNodes] = toShuffled(rng, nodeIds(9))
      return plan({
        nodes: nodeIds(9),
        requests: broadcasts(rng, initialNodes, 4, 300),
        faults: [{ kind: 'crash', node: lateNode, at: 1, restartAt: 4500 }],
        readAt: afterDeadline(4500),
      })
    },
  },
  {
    name: 'restart',
    title: 'Three nodes converge. Then one crashes, and restarts with no values.',
    plan(rng) {
      const [restarted = '', ...others] = toShuffled(rng, nodeIds(3))
      return plan({
        nodes: nodeIds(3),
        requests: broadcasts(rng, others, 4, 300),
        // Too brief for a timeout to reveal the crash.
        faults: [{ kind: 'crash', node: restarted, at: 4050, restartAt: 4100 }],
        readAt: afterDeadline(4100),
      })
    },
  },
  secondRestartScenario(deadlineMs, plan, { endsUnderLoad: true }),
  {
    name: 'reconfigured',
    title: 'Six nodes converge. Then clients change fanouts and intervals.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(6)
      const [b = '', c = '', d = '', e = ''] = toShuffled(rng, nodes)
      const jitter = () => randInt(rng, 0, 199)
      const requests = [
        ...broadcasts(rng, nodes, 2, 300),
        configureRequest(50, e, 2, 500),
        configureRequest(4000 + jitter(), b, 3, 100),
        configureRequest(4000 + jitter(), c, 1, 1000),
        configureRequest(4000 + jitter(), d, 2, 200),
        configureRequest(4600 + jitter(), d, 2, 200),
        configureRequest(8000 + jitter(), c, 3, 100),
        configureRequest(8000 + jitter(), b, 4, 700),
        configureRequest(8000 + jitter(), e, 9, 200),
      ]
      return plan({ nodes, requests, readAt: afterDeadline(8200, 3000), lingerMs: 3000 })
    },
  },
  {
    name: 'one-active',
    title:
      'Five nodes. Four are slowed to one round per minute, and get values while every node is isolated.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(5)
      const [, ...slowNodes] = toShuffled(rng, nodes)
      const slowDown = slowNodes.map((node, index) => configureRequest(11 + index, node, 2, 60_000))
      return plan({
        nodes,
        requests: [...slowDown, ...broadcasts(rng, slowNodes, 4, 350)],
        faults: [isolateAll(nodes, 251, 1301)],
        readAt: afterDeadline(1301, pullDeadlineMs),
      })
    },
  },
  lookalikeBroadcasts(deadlineMs, plan),
  midExchangeBroadcasts(plan),
  generatedScenario({
    runs: [...basicRuns, 'lossy', 'dense'],
    faultModel: {
      nodes: { min: 2, max: 25 },
      latency: { kind: 'uniform', min: 5, max: 20 },
      startMs: { min: 50, max: 2000 },
      maxPhases: 2,
      partitions: { durationMs: { min: 200, max: 60_000 } },
      valueDeadlineMs: deadlineMs,
      loss,
    },
    workload(rng, { nodes, slots, endsAt, faultFreeAt }) {
      // No setting is slower than the defaults, so the deadline still applies.
      const settings = times(pickRandom(rng, [0, 0, 1, 4]), () =>
        configureRequest(
          randInt(rng, 20, endsAt),
          pickRandom(rng, nodes),
          randInt(rng, 2, 5),
          randInt(rng, 80, 200),
        ),
      )
      const readAt = afterDeadline(endsAt)
      const fanouts = listEdgeFanouts(nodes.length - 1)
      // Wide rounds come last, where they cost little and can't help a value meet its deadline.
      const wide =
        nodes.length < 10
          ? []
          : nodes.map((node, index) => configureRequest(readAt, node, fanouts[index] ?? fanouts[0], 80))
      const requests = sortByTime([...settings, ...wide, ...toBroadcasts(slots)])
      return plan({ nodes, requests, faultFreeAt, readAt, lingerMs: 100 })
    },
  }),
  generatedScenario({
    name: 'generated-restarts',
    runs: basicRuns,
    // Gossip never stops, so these runs are kept small and short.
    faultModel: {
      ...restartingCluster,
      nodes: { min: 3, max: 7 },
      maxRequests: 60,
      startMs: { min: 2200, max: 3000 },
      gapMs: { min: 300, max: 2000 },
      maxPhases: 2,
      crashes: { maxCount: 2, downMs: { min: 50, max: 3000 } },
      loss,
    },
    workload(rng, swarm) {
      // In 2 s, a node sends a value at least 18 times.
      const requests = drawBroadcastsAroundCrashes(rng, swarm, 2000)
      return plan({ nodes: swarm.nodes, requests, readAt: afterDeadline(swarm.endsAt + 100) })
    },
  }),
]

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  restartsJudgedAs: 'generated-restarts',
  hasPartitions: true,
  plan: (script) => plan({ ...toBroadcastSetup(script), readAt: afterDeadline(script.quietAt) }),
})
