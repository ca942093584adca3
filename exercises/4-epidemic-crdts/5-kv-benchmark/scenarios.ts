import { activePartitionAt, type CoverageGoal, findPartitions, type Run, type Scenario } from '#checks'
import {
  buildPeriodicPlan,
  buildScriptPlan,
  isolateNode,
  nodeIds,
  partitionInHalf,
  pickRandom,
  type Rng,
  type TimedRequest,
  toShuffled,
} from '#scenarios'
import type { Fault, Json, ObserverConfig, Plan, PlanDraft } from '#trace'
import { inFlightWritesScenario } from '../../shared-scenarios.ts'
import { contract, equalWithinMs, faults, mostMessages, report, requests, sizes } from './bounds.ts'
import { askedApart, storeLoad } from './scenarios/store-load.ts'
import { awkward, script } from './scenarios/talk.ts'

const { write, read } = requests
const keys = ['k1', 'k2', 'k3', 'k4']

/** All requests of the load come in this time; the partitions stand in the middle of it and end with it. */
const load = { from: 300, to: 2500 }
const cut = { from: 700, to: 2500 }
const dueAt = load.to + equalWithinMs

function observing(watched: string[]): ObserverConfig {
  return { request: { type: read }, reply: `${read}_ok`, field: 'value', keys: watched }
}

function planOf(nodes: string[], asked: TimedRequest[], more: Partial<Plan>): PlanDraft {
  return buildPeriodicPlan(nodes, asked, {
    until: dueAt + 300,
    observe: observing(keys),
    contract,
    caps: { messages: mostMessages, events: 8 * mostMessages, bytes: 400 * mostMessages },
    ...more,
  })
}

/** Two values each, of different kinds or fields. In most pairs neither is greater by JavaScript's own comparison. */
const unordered: [Json, Json][] = [
  [{ a: 1 }, { b: 2 }],
  [7, 'x'],
  [null, 'null'],
  [[1, 2], { 0: 1 }],
]

/**
 * Two nodes write in the same millisecond, and one of them again before it can have heard of the other. Who keeps both
 * and shows the greatest, or the least, may show the other's once more when its own is replaced.
 */
const crossings = [1, 2, 3].flatMap((round) => [
  { key: `cross ${round}`, values: [`${round} m`, `${round} z`, `${round} a`] as const },
  { key: `across ${round}`, values: [`${round} m`, `${round} a`, `${round} z`] as const },
])
const crossingsFrom = 1810
const crossingsApartMs = 30

/** Three replicas, keys and values that trip programs, and writes in the same millisecond. */
function trickyPlan(random: Rng): PlanDraft {
  const nodes = nodeIds(3)
  const [one, other, third] = toShuffled(random, nodes) as [string, string, string]
  const at = (ms: number, node: string, body: TimedRequest['body']): TimedRequest => ({ at: ms, node, body })
  const writing = (key: string, value: (typeof awkward)[number]['value']) => ({ type: write, key, value })
  const reporting = (ms: number) => nodes.map((node) => at(ms, node, { type: report }))
  const tied = [
    at(2000, one, writing('tie', 'one')),
    at(2000, other, writing('tie', 'other')),
    at(2000, one, writing('twice', 'first')),
    at(2000, one, writing('twice', 'second')),
    at(2000, other, writing('tie too', 2)),
    at(2000, one, writing('tie too', 1)),
    at(2000, third, writing('tie too', 10)),
    ...unordered.flatMap(([a, b], index) => [
      at(2000, one, writing(`tie ${index}`, a)),
      at(2000, third, writing(`tie ${index}`, b)),
    ]),
  ]
  const crossed = crossings.flatMap(({ key, values: [a, b, instead] }, index) => {
    const [here, there] = toShuffled(random, nodes) as [string, string]
    const from = crossingsFrom + index * crossingsApartMs
    return [
      at(from, here, writing(key, a)),
      at(from, there, writing(key, b)),
      at(from + 3, there, writing(key, instead)),
    ]
  })
  const asked = [
    ...reporting(20),
    ...awkward.map(({ key, value }, index) =>
      at(500 + 100 * index, pickRandom(random, [one, other]), writing(key, value)),
    ),
    at(600, one, writing('later', 4001)),
    at(1700, other, writing('later', 4002)),
    ...reporting(1801),
    ...crossed,
    ...tied,
    ...reporting(2000),
    ...reporting(2013),
    ...reporting(2000 + equalWithinMs + 100),
    ...awkward.map(({ key }) => at(2000 + equalWithinMs + 100, third, { type: read, key })),
    at(2000 + equalWithinMs + 100, third, { type: read, key: 'never written' }),
  ]
  const watched = [
    ...new Set([
      ...awkward.map(({ key }) => key),
      ...['later', 'tie', 'twice', 'tie too', 'never written'],
      ...unordered.map((_, index) => `tie ${index}`),
      ...crossings.map(({ key }) => key),
    ]),
  ]
  return planOf(nodes, asked, {
    observe: observing(watched),
    until: 2000 + equalWithinMs + 300,
  })
}

type Fate = (typeof faults)[number]

/** One of the nine: so many replicas under a load, and what the network does to them. */
function loadPlan(random: Rng, size: number, fault: Fate): PlanDraft {
  const nodes = nodeIds(size)
  const asked = [
    ...askedApart(random, nodes, { type: report }, { from: 1, to: load.from }),
    ...storeLoad(random, nodes, { write, read, keys, writes: 10 + size, reads: 20 + 4 * size, ...load }),
    ...askedApart(random, nodes, { type: report }, load),
    ...askedApart(random, nodes, { type: report }, { from: load.from, to: load.to + 1000 }),
    ...nodes.map((node) => ({ at: dueAt + 100, node, body: { type: report } })),
    ...nodes.map((node) => ({ at: dueAt + 100, node, body: { type: read, key: pickRandom(random, keys) } })),
  ]
  switch (fault) {
    case 'normal':
      return planOf(nodes, asked, {})
    case 'loss':
      return planOf(nodes, asked, { loss: 0.1 })
    case 'partition': {
      const order = toShuffled(random, nodes)
      const alone = order.at(-1) ?? ''
      const split: Fault =
        size === 10
          ? { kind: 'partition', name: 'one alone', ...cut, links: isolateNode(nodes, alone) }
          : { kind: 'partition', name: 'two halves', ...cut, links: partitionInHalf(order) }
      return planOf(nodes, asked, { faults: [split] })
    }
  }
}

function nameOf(size: number, fault: Fate): string {
  return fault === 'normal' ? `replicas-${size}` : `replicas-${size}-${fault}`
}

const writesIntoCuts: CoverageGoal = {
  name: 'a write is acknowledged while a partition stands',
  isMet: (run: Run) => {
    const cuts = findPartitions(run)
    return run.index.operations.some(
      ({ request, reply }) =>
        request.type === write && reply !== undefined && activePartitionAt(cuts, reply.at) !== undefined,
    )
  },
}

const whatHappens: { [fault in Fate]: string } = {
  normal: 'nothing is lost',
  loss: 'a tenth of all messages between them is lost',
  partition: 'for 1.8 seconds they are cut in two',
}

export const scenarios: Scenario[] = [
  {
    name: 'talk',
    title: 'One node without peers, asked in turn.',
    seeds: 1,
    plan: () => buildScriptPlan(script, { contract }),
  },
  {
    name: 'tricky',
    title: 'Three replicas, keys and values that trip programs, and several writes in one millisecond.',
    seeds: 1,
    plan: trickyPlan,
  },
  inFlightWritesScenario(({ nodes, writes, keys, lastAt }) => {
    const asked = writes.map(({ at, node, key, value }) => ({ at, node, body: { type: write, key, value } }))
    return planOf(nodes, asked, { observe: observing(keys), until: lastAt + equalWithinMs + 300 })
  }),
  ...sizes.flatMap((size) =>
    faults.map(
      (fault): Scenario => ({
        name: nameOf(size, fault),
        title: `${size} replicas under a load of writes and reads; ${whatHappens[fault]}.`,
        seeds: 1,
        plan: (random) => loadPlan(random, size, fault),
        coverageGoals: fault === 'partition' ? [writesIntoCuts] : [],
      }),
    ),
  ),
]

/** The nine of the benchmark, by what the network does to them. */
export const measuredRuns = faults.flatMap((fault) =>
  sizes.map((replicas) => ({ scenario: nameOf(replicas, fault), replicas, fault })),
)
