import {
  broadcastRequest,
  type ClientRequest,
  createLimitRuns,
  definePlans,
  drawLogUniform,
  fullMeshTopology,
  generatedScenario,
  nodeIds,
  periodicContract,
  periodicDefaults,
  pickRandom,
  type Rng,
  randInt,
  randomBroadcasts,
  randomDistinctValues,
  type Scenario,
  sendToAll,
} from '#scenarios'
import type { Contract } from '#trace'
import {
  findQuietTimes,
  reliableNetwork,
  sortByTime,
  toBroadcastSetup,
  toBroadcasts,
} from '../../../shared/generated-broadcasts.ts'
import { listEdgeFanouts } from '../../../shared/settings.ts'
import { getWaves } from './checks.ts'

export { periodicReplySchemas as replySchemas } from '#scenarios'
export const contract: Contract = { ...periodicContract, configure: { fanout: 'integer' } }

/** The final reads wait for a value to pass through 25 nodes, with 20 ms of latency and the maximum delay at each. */
const settleMs = 2000
const plan = definePlans({ ...periodicDefaults, contract, settleMs, caps: { messages: 5000 } })
const planMesh = (size: number, requests: ClientRequest[]) =>
  plan({ topology: fullMeshTopology(size), requests })

const configure = (at: number, nodes: string[], fanout: number) =>
  sendToAll(at, nodes, { type: 'configure', fanout })

const broadcasts = (rng: Rng, nodes: string[], values: number[], getTime: (index: number) => number) =>
  values.map((value, index) => broadcastRequest(getTime(index), pickRandom(rng, nodes), value))

/** Broadcasts `count` values in a 25-node cluster. Without `fanout`, nodes use their default. */
export function planCoverage(rng: Rng, count: number, fanout?: number) {
  const settings = fanout === undefined ? [] : configure(50, nodeIds(25), fanout)
  const requests = randomBroadcasts(rng, nodeIds(25), { count, from: 100, everyMs: 10 })
  // Observing node state after every event would cost more than the gossip itself.
  const { observe: _, ...draft } = planMesh(25, [...settings, ...requests])
  return { ...draft, caps: { messages: 200_000, events: 800_000 } }
}

// `few-peers` comes first: diagnosing a crash on too few peers needs a run that starts with enough of them.
export const scenarios: Scenario[] = [
  {
    name: 'few-peers',
    title: 'Three nodes with fanout 1, 2, 3 and then 10, although each has only two peers.',
    seeds: 3,
    coverageGoals: [
      {
        name: 'a node has fewer eligible peers than its fanout',
        isMet: (run) => getWaves(run).some(({ size, fanout, from }) => size < fanout && from !== undefined),
      },
    ],
    plan(rng) {
      const values = randomDistinctValues(rng, 12)
      const requests = [1, 2, 3, 10].flatMap((fanout, phase) => [
        ...configure(100 + 3000 * phase, nodeIds(3), fanout),
        ...broadcasts(rng, nodeIds(3), values.splice(0, 3), (index) => 300 + 3000 * phase + 200 * index),
      ])
      return planMesh(3, requests)
    },
  },
  {
    name: 'pair',
    title: 'Two nodes with the default fanout: the receiver has no peer to forward to.',
    plan: (rng) => planMesh(2, randomBroadcasts(rng, nodeIds(2), { count: 4, from: 100, everyMs: 200 })),
  },
  {
    name: 'mesh-5',
    title: 'Five nodes with the default fanout and many values, some of them broadcast twice.',
    seeds: 2,
    coverageGoals: [
      {
        name: 'a client broadcasts a value that the node already has',
        isMet: (run) =>
          run
            .requests('broadcast')
            .some(({ node, request, sent }) => run.replicas.has(node, request.message as number, sent.event)),
      },
    ],
    plan(rng) {
      const values = randomDistinctValues(rng, 80)
      return planMesh(5, [
        ...broadcasts(rng, nodeIds(5), values, (index) => 100 + 100 * index),
        // Alternates between a concurrent duplicate and one sent after the value has spread.
        ...broadcasts(
          rng,
          nodeIds(5),
          values.slice(0, 20),
          (index) => 100 + 100 * index + (index % 2) * 1500,
        ),
      ])
    },
  },
  {
    name: 'reconfigured',
    title: 'Ten nodes, each with its own fanout, reconfigured halfway through.',
    seeds: 2,
    coverageGoals: [
      { name: 'a node receives a duplicate', isMet: (run) => run.messages().length > getWaves(run).length },
    ],
    plan(rng) {
      const values = randomDistinctValues(rng, 16)
      const requests = [100, 4000].flatMap((from) => [
        ...nodeIds(10).flatMap((node) => configure(from, [node], randInt(rng, 1, 4))),
        ...broadcasts(rng, nodeIds(10), values.splice(0, 8), (index) => from + 100 + 50 * index),
      ])
      return planMesh(10, requests)
    },
  },
  {
    name: 'wide-fanout',
    title: 'Twenty-five nodes whose fanouts are close to their number of peers.',
    plan(rng) {
      const nodes = nodeIds(25)
      // A relay can pick neither itself nor the sender.
      const fanouts = listEdgeFanouts(nodes.length - 2)
      return planMesh(nodes.length, [
        ...nodes.flatMap((node, index) => configure(50, [node], fanouts[index] ?? fanouts[0])),
        ...randomBroadcasts(rng, nodes, { count: 2, from: 100, everyMs: 50 }),
      ])
    },
  },
  {
    name: 'many-values',
    title: 'Twenty-five nodes with the default fanout and 1,000 values.',
    isHeavy: true,
    coverageGoals: [
      {
        name: 'a value dies out before reaching every node',
        isMet: (run) => getWaves(run).length < 1000 * 25,
      },
    ],
    plan: (rng) => planCoverage(rng, 1000),
  },
  generatedScenario({
    faultModel: { ...reliableNetwork, latency: { kind: 'uniform', min: 5, max: 20 } },
    workload(rng, swarm) {
      const { nodes, slots } = swarm
      const settings = findQuietTimes(swarm, settleMs).flatMap((at) =>
        nodes.flatMap((node) =>
          rng() < 0.6 ? configure(at, [node], drawLogUniform(rng, { min: 1, max: 12 })) : [],
        ),
      )
      const requests = sortByTime([...settings, ...toBroadcasts(slots)])
      return { ...planMesh(nodes.length, requests), caps: { messages: 15_000 } }
    },
  }),
]

export const limitRuns = createLimitRuns({
  judgedAs: 'generated',
  spreadMs: 2000,
  plan: (script) =>
    plan({ ...toBroadcastSetup(script), topology: fullMeshTopology(script.nodes.length), settleMs: 2000 }),
})
