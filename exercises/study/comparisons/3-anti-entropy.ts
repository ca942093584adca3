import { bytesPerNodeSecond, bytesToConvergeMetric, type Comparison, convergenceTimeMetric } from '#demos'
import {
  broadcastRequest,
  buildPeriodicPlan,
  createRng,
  fullMeshTopology,
  partitionInHalf,
  pickRandom,
  type Rng,
  randomDistinctValues,
  type TimedRequest,
  broadcastWorkload as workload,
} from '#scenarios'
import type { Fault, PlanDraft } from '#trace'

const task = 'solutions/2-gossip-protocol/4-anti-entropy'
const nodes = Object.keys(fullMeshTopology(10))
const common = 200
const fresh = { few: 3, many: 20 }
/** By then all have had the common values for long. */
const settledAt = 5000
const differAt = 7000
const endAt = 13_000
const cut: Fault = {
  kind: 'partition',
  name: 'halves',
  from: settledAt,
  to: 7500,
  links: partitionInHalf(nodes),
}

/** The common values in the first 100 ms, at nodes by turns, and what else comes later. */
function plan(
  seed: number,
  until: number,
  later: (random: Rng, values: number[]) => TimedRequest[],
  faults: Fault[] = [],
): PlanDraft {
  const random = createRng(seed, 'anti-entropy')
  const values = randomDistinctValues(random, common + fresh.many)
  const load = values
    .slice(0, common)
    .map((message, index) =>
      broadcastRequest((100 * index) / common, nodes[index % nodes.length] ?? 'n1', message),
    )
  const requests = [...load, ...later(random, values.slice(common))]
  return buildPeriodicPlan(nodes, requests, { faults, until })
}

const comparison: Comparison = {
  slug: 'anti-entropy',
  title: 'Full state, digest, bucketed digest',
  question: `How do two nodes find out what one has and the other lacks? There are ${nodes.length} nodes that hold ${common} values; about twice a second each compares with a random peer. A message takes 5 to 20 ms.`,
  contenders: [
    {
      name: 'full state',
      program: `${task}/mistakes/always-full-state.ts`,
      what: 'sends all values in every exchange',
    },
    {
      name: 'digest',
      program: `${task}/variants/full-state.ts`,
      what: 'sends a digest, and all values where it differs',
    },
    {
      name: 'buckets',
      program: `${task}/solution.ts`,
      what: 'sends a digest, then those of 64 buckets, then the values of the buckets that differ',
    },
  ],
  trials: [
    {
      name: 'few',
      title: `First all hold the same for ${(differAt - settledAt) / 1000} s; then ${fresh.few} new values come at once.`,
      plan: (seed) =>
        plan(seed, endAt, (random, added) =>
          added
            .slice(0, fresh.few)
            .map((message) => broadcastRequest(differAt, pickRandom(random, nodes), message)),
        ),
      metrics: [
        {
          id: 'idleBytesPerNodeSecond',
          head: 'in sync, bytes/node/s',
          unit: 'bytes',
          winnerLabel: 'fewest bytes in sync',
          measure: (run) => bytesPerNodeSecond(run, settledAt, differAt),
        },
        bytesToConvergeMetric(workload, differAt),
        convergenceTimeMetric(workload),
      ],
    },
    {
      name: 'partition',
      title: `The network is cut in two halves for ${(cut.to - cut.from) / 1000} s, and ${fresh.many} new values come.`,
      plan: (seed) =>
        plan(
          seed,
          endAt,
          (random, added) =>
            added.map((message, index) =>
              broadcastRequest(cut.from + 50 + 100 * index, pickRandom(random, nodes), message),
            ),
          [cut],
        ),
      metrics: [bytesToConvergeMetric(workload, cut.to), convergenceTimeMetric(workload)],
    },
  ],
}

export default comparison
