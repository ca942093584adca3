import type { Problem } from '#checks'
import {
  backlogScenario,
  definePlans,
  drawRequestBursts,
  generatedScenario,
  nodeIds,
  partition,
  partitionInHalf,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  type Scenario,
} from '#scenarios'
import type { Contract } from '#trace'
import { convergesToTotal, convergeWithinMs } from './checks.ts'

export const contract: Contract = { add: { delta: 'integer' }, read: {} }

export const replySchemas: ReplySchemas = {
  add: { type: 'add_ok', fields: {}, isStrict: true },
  read: { type: 'read_ok', fields: { value: 'integer' }, isStrict: true },
}

const settleMs = convergeWithinMs + 500
const observe = { request: { type: 'read' }, reply: 'read_ok', field: 'value', keys: ['sum'], isSingle: true }
const plan = definePlans({ contract, observe, settleMs, lingerMs: 2000 })

const add = (at: number, node: string, delta: number) => ({ at, node, body: { type: 'add', delta } })

/** Sends each node one add at about the same time, before it can hear about the others. */
const addToEach = (rng: Rng, at: number, nodes: string[], sign: number) =>
  nodes.map((node) => add(at + randInt(rng, 0, 4), node, sign * randInt(rng, 1, 50)))

export const scenarios: Scenario[] = [
  {
    name: 'increments',
    title: 'Three nodes accept concurrent increments, and the network duplicates messages.',
    plan(rng) {
      const nodes = nodeIds(3)
      const requests = [100, 2100].flatMap((at) => addToEach(rng, at, nodes, 1))
      return plan({ nodes, requests, duplicate: 0.5 })
    },
  },
  {
    name: 'up-and-down',
    title: 'Three nodes accept repeated, zero and negative deltas, and the counter ends below zero.',
    plan() {
      const nodes = nodeIds(3)
      const requests = [5, 5, 0, -7, -7].flatMap((delta, round) =>
        nodes.map((node) => add(100 + round * 1100, node, delta)),
      )
      return plan({ nodes, requests })
    },
  },
  {
    name: 'partition',
    title: 'Five nodes, partitioned for 10 s; both sides accept increments and decrements.',
    seeds: 2,
    plan(rng) {
      const nodes = nodeIds(5)
      const healAt = randInt(rng, 12_000, 12_999)
      const requests = [100, 4000, 7000].flatMap((at) => addToEach(rng, at, nodes, at < 7000 ? 1 : -1))
      const faults = [partition('halves', healAt - 10_000, healAt, partitionInHalf(nodes))]
      return plan({ nodes, requests, faults, readAt: healAt + settleMs })
    },
  },
  backlogScenario(({ nodes, writes }) => plan({ nodes, requests: writes.map((w) => add(w.at, w.node, 1)) })),
  generatedScenario({
    seeds: 10,
    faultModel: {
      nodes: { min: 2, max: 5 },
      latency: { kind: 'uniform', min: 5, max: 20 },
      startMs: { min: 100, max: 3000 },
      partitions: { durationMs: { min: 500, max: 20_000 }, oneWay: true },
      loss: 0.2,
      duplicate: 0.2,
      reorder: { probability: 0.3, maxDelayMs: 400 },
    },
    workload(rng, schedule) {
      const { nodes, endsAt } = schedule
      const requests = drawRequestBursts(rng, schedule).flatMap((burst) =>
        addToEach(rng, burst.at, burst.nodes, pickRandom(rng, [1, -1])),
      )
      return plan({ nodes, requests, faultFreeAt: endsAt, readAt: endsAt + settleMs })
    },
  }),
]

export const problem: Problem = {
  name: 'Counts every add',
  plan: () => plan({ nodes: nodeIds(2), requests: [add(100, 'n1', 3), add(100, 'n2', 5)] }),
  evaluate: convergesToTotal,
}
