import { cutsOf, standingAt } from '../../../lib/check/network/partitions.ts'
import type { Step } from '../../../lib/check/requests/conversation.ts'
import type { Run } from '../../../lib/check/run.ts'
import type { Scenario, Sometimes } from '../../../lib/grade/grader.ts'
import type { Random } from '../../../lib/random/random.ts'
import { broadcastObserve, shows, takes } from '../../../lib/scenario/broadcast.ts'
import { conversationPlan } from '../../../lib/scenario/conversation.ts'
import { distinctValues, integer, pick, shuffled } from '../../../lib/scenario/dice.ts'
import { halves, isolate } from '../../../lib/scenario/partitions.ts'
import { type Asked, broadcasted, configured, periodicPlan, readAll } from '../../../lib/scenario/periodic.ts'
import { complete, grid } from '../../../lib/scenario/topologies.ts'
import type { Draft, Fault, Plan, Topology } from '../../../lib/trace/plan.ts'
import { losesMessages } from '../../usual-scenarios.ts'
import { contract, fast, healWithinMs, slow } from './bounds.ts'
import { evenLoad } from './checks/configured-traffic.ts'
import { steadyLoad } from './scenarios/load.ts'

/** A flood whose messages are answered takes some 112,000 for the load. */
const caps = { messages: 130_000, events: 500_000, bytes: 80_000_000 }
const plain = { contract, caps, latency: { kind: 'constant' as const, ms: 100 } }
const perSecond = 100
/** The load of the limits: from 1 s on, for twenty. */
const loaded = { from: 1000, to: 21_000, perSecond }
/** The load with partitions: long enough for three of them. */
const cutLoad = { from: 1000, to: 13_000, perSecond }

const stats = (received: number, unique: number): Step => ({
  request: { type: 'gossip_stats' },
  expect: {
    type: 'gossip_stats_ok',
    broadcasts_received: received,
    gossip_messages_sent: 0,
    messages_per_op: 0,
    unique_messages: unique,
  },
})

/** With a node that has no peers: it sends nothing to anybody. */
export const script: Step[] = [
  shows([]),
  stats(0, 0),
  takes(1),
  stats(1, 1),
  takes('1'),
  takes(1),
  stats(3, 2),
  { request: { type: 'configure', fanout: 3, gossip_interval_ms: 150 }, expect: { type: 'configure_ok' } },
  shows([1, '1']),
  stats(3, 2),
]

const everyStats = (at: number, nodes: readonly string[]) => readAll(at, nodes, 'gossip_stats')

function planOf(
  topology: Topology,
  { requests, ...more }: { requests: Asked[]; until: number } & Partial<Plan>,
): Draft {
  return periodicPlan(Object.keys(topology), requests, { ...plain, topology, ...more })
}

/** The load without faults, and two seconds more. */
function loadPlan(random: Random, { from, to }: { from: number; to: number }): Draft {
  const topology = grid(5)
  const requests = steadyLoad(random, Object.keys(topology), { from, to, perSecond })
  return planOf(topology, { requests, until: to + 2000 })
}

/** Three seconds of the load: enough to set programs side by side. */
export function glance(random: Random): Draft {
  return loadPlan(random, { from: loaded.from, to: loaded.from + 3000 })
}

const turnedAt = 5000

/** One load in a hundred is too uneven to compare its halves, and would let any program pass. */
function knobLoad(random: Random, nodes: string[]): Asked[] {
  const load = steadyLoad(random, nodes, { from: 1000, to: 9000, perSecond })
  return evenLoad(load, turnedAt) === undefined ? knobLoad(random, nodes) : load
}

function cut(name: string, from: number, links: ReturnType<typeof halves>): Fault {
  return { kind: 'partition', name, from, to: from + 3000, links }
}

const writesIntoCuts: Sometimes = {
  name: 'in each cut a value is acknowledged that cannot be everywhere',
  happened(run: Run) {
    const cuts = cutsOf(run)
    const met = new Set(
      run.facts.operations.flatMap(({ request, answer, invokedAt }) => {
        const standing = standingAt(cuts, invokedAt)
        return request.type === 'broadcast' && answer !== undefined && standing !== undefined
          ? [standing.name]
          : []
      }),
    )
    return met.size === run.trace.plan.faults.length
  },
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node without peers, and a client that talks to it.',
    seeds: 1,
    plan() {
      const shared = { contract, observe: broadcastObserve }
      return conversationPlan(script, shared, { caps, until: 20_000 })
    },
  },
  {
    name: 'few',
    title: 'Five nodes, all of them neighbours; twenty values, and many questions for statistics.',
    seeds: 2,
    plan(random) {
      const topology = complete(5)
      const nodes = Object.keys(topology)
      const values = distinctValues(random, 20)
      return planOf(topology, {
        requests: [
          ...everyStats(7, nodes),
          ...values.map((message, index) => broadcasted(500 + 101 * index, pick(random, nodes), message)),
          ...Array.from({ length: 12 }, (_, index) =>
            everyStats(600 + 203 * index + integer(random, 0, 99), [pick(random, nodes)]),
          ).flat(),
          ...everyStats(8000, nodes),
          ...readAll(8000, nodes),
        ],
        until: 8500,
      })
    },
  },
  {
    name: 'cut-5',
    title: 'Five nodes, cut in two for twelve seconds; in the last three both sides take values.',
    seeds: 2,
    plan(random) {
      const topology = complete(5)
      const nodes = Object.keys(topology)
      const order = shuffled(random, nodes)
      const sides = [order.slice(0, 2), order.slice(2)]
      const values = distinctValues(random, 10)
      // Long enough for whoever strikes off a peer that does not answer to strike off all on the other side.
      const to = 13_000
      return planOf(topology, {
        requests: [
          ...values.map((message, index) =>
            broadcasted(to - 3000 + 150 * index, pick(random, sides[index % 2] ?? nodes), message),
          ),
          ...everyStats(to + healWithinMs + 100, nodes),
          ...readAll(to + healWithinMs + 100, nodes),
        ],
        faults: [{ kind: 'partition', name: 'two halves', from: 1000, to, links: halves(order) }],
        until: to + healWithinMs + 1500,
      })
    },
    sometimes: [writesIntoCuts],
  },
  {
    name: 'load',
    title: 'Twenty-five nodes in a square grid, 100 ms apart; 100 requests a second for twenty seconds.',
    seeds: 1,
    plan: (random) => loadPlan(random, loaded),
  },
  {
    name: 'partitions',
    title: 'The same load for twelve seconds; three times something is cut off for three.',
    seeds: 1,
    plan(random) {
      const topology = grid(5)
      const nodes = Object.keys(topology)
      const at = (ms: number) => ms + integer(random, 0, 499)
      const until = cutLoad.to + healWithinMs
      return planOf(topology, {
        requests: [
          ...steadyLoad(random, nodes, cutLoad),
          ...everyStats(until + 100, nodes),
          ...readAll(until + 100, nodes),
        ],
        faults: [
          cut('two halves', at(2000), halves(shuffled(random, nodes))),
          cut('one alone', at(5600), isolate(nodes, pick(random, nodes))),
          cut('two others', at(9200), halves(shuffled(random, nodes))),
        ],
        until: until + 500,
      })
    },
    sometimes: [writesIntoCuts],
  },
  {
    name: 'knob',
    title:
      'The same load for eight seconds, a tenth of all messages lost; halfway all nodes are told to gossip more.',
    seeds: 1,
    plan(random) {
      const topology = grid(5)
      const nodes = Object.keys(topology)
      return planOf(topology, {
        requests: [
          ...nodes.map((node) => configured(500, node, slow.fanout, slow.intervalMs)),
          ...knobLoad(random, nodes),
          ...nodes.map((node) => configured(turnedAt, node, fast.fanout, fast.intervalMs)),
          ...everyStats(9050, nodes),
        ],
        loss: 0.1,
        until: 9500,
      })
    },
    sometimes: [losesMessages],
  },
]
