import {
  type ClientRequest,
  convergeWithinMs,
  createLimitRuns,
  definePlans,
  drawKeySlots,
  drawOperationMix,
  generatedScenario,
  type LimitRuns,
  nodeIds,
  type PlanSetup,
  partition,
  partitionBetween,
  partitionInHalf,
  pickRandom,
  type ReplySchemas,
  type Rng,
  randInt,
  randomDistinctValues,
  readEveryKey,
  replaceShapes,
  replicaDefaults,
  replicaFaultModel,
  type Scenario,
  type Swarm,
  sampleKeys,
  sendToAll,
  standardRuns,
  times,
  toShuffled,
  twoReplicaScenarios,
} from '#scenarios'
import type { Contract, Fault, Json } from '#trace'
import { observeKeys, toWriteRequests } from '../../../shared/stores.ts'
import { listTimestampScenarios, planStaleBacklog } from './timestamp-scenarios.ts'

export const contract: Contract = {
  bench_write: { key: 'string', value: 'any' },
  bench_read: { key: 'string' },
  bench_report: {},
}

export const replySchemas: ReplySchemas = {
  bench_write: { type: 'bench_write_ok', fields: {} },
  bench_read: { type: 'bench_read_ok', fields: { value: 'any' }, errors: [20] },
  bench_report: {
    type: 'bench_report_ok',
    fields: {
      total_writes: 'integer',
      total_gossip_msgs: 'integer',
      msgs_per_write: 'number',
      keys_stored: 'integer',
      'convergence_ms?': 'any',
      'lag_ms?': 'number',
    },
  },
}

const keys = ['k1', 'k2', 'k3', 'k4']

/** When clients write and read in the benchmark. Its partitions heal when the load ends. */
export const load = { from: 300, to: 2500 }

const write = (at: number, node: string, key: string, value: Json) => ({
  at,
  node,
  body: { type: 'bench_write', key, value },
})
const read = (at: number, node: string, key: string) => ({ at, node, body: { type: 'bench_read', key } })
const reports = (at: number, nodes: string[]) => sendToAll(at, nodes, { type: 'bench_report' })

const plan = definePlans({ contract, lingerMs: 200 })

/** Observes every key that the requests use. */
function planStore(nodes: string[], requests: ClientRequest[], setup?: PlanSetup) {
  const keys = [...new Set(requests.flatMap(({ body }) => (body.key as string | undefined) ?? []))]
  const caps = { messages: 100_000, events: 800_000, bytes: 40_000_000 }
  return plan({ nodes, requests, observe: observeKeys('bench_read', keys), caps, ...setup })
}

/**
 * Two nodes write in the same millisecond, and one overwrites its value before any gossip arrives. A store that keeps
 * siblings and returns the highest or lowest may then revert to a value it had replaced.
 */
const races = [1, 2, 3].flatMap((round) => [
  { key: `race high ${round}`, values: [`${round} m`, `${round} z`, `${round} a`] as const },
  { key: `race low ${round}`, values: [`${round} m`, `${round} a`, `${round} z`] as const },
])

function planTiedWrites(rng: Rng) {
  const nodes = nodeIds(3)
  const [first = '', second = '', third = ''] = toShuffled(rng, nodes)
  const racingWrites = races.flatMap(({ key, values: [a, b, replacement] }, index) => {
    const [nodeA = '', nodeB = ''] = toShuffled(rng, nodes)
    const at = 1810 + 30 * index
    return [write(at, nodeA, key, a), write(at, nodeB, key, b), write(at + 3, nodeB, key, replacement)]
  })
  const finalAt = 2000 + replicaDefaults.settleMs
  return planStore(nodes, [
    ...reports(20, nodes),
    write(600, first, 'later', 4001),
    write(1700, second, 'later', 4002),
    ...reports(1801, nodes),
    ...racingWrites,
    // Enough writes that an eager push is unlikely to deliver the last one first.
    ...times(12, (index) => write(2000, first, 'repeated', 5001 + index)),
    write(2000, second, 'three-way tie', 2),
    write(2000, first, 'three-way tie', 1),
    write(2000, third, 'three-way tie', 10),
    ...[2000, 2013, finalAt].flatMap((at) => reports(at, nodes)),
    read(finalAt, third, 'later'),
    read(finalAt, third, 'never written'),
  ])
}

/** Spreads reads and unique writes evenly over the load. One node gets no writes, so it depends entirely on gossip. */
function drawLoad(rng: Rng, nodes: string[]): ClientRequest[] {
  const writeCount = 10 + nodes.length
  const readCount = 20 + 4 * nodes.length
  const readOnlyNode = pickRandom(rng, nodes)
  const writers = nodes.filter((node) => node !== readOnlyNode)
  const drawTime = (index: number, count: number) =>
    load.from + Math.floor(((index + rng()) * (load.to - load.from)) / count)
  const writes = randomDistinctValues(rng, writeCount).map((value, index) => {
    // Write every key once before picking keys at random.
    const key = keys[index] ?? pickRandom(rng, keys)
    return write(drawTime(index, writeCount), pickRandom(rng, writers), key, value)
  })
  const reads = times(readCount, (index) =>
    read(drawTime(index, readCount), pickRandom(rng, nodes), pickRandom(rng, keys)),
  )
  return [...writes, ...reads].sort((a, b) => a.at - b.at)
}

export const partitionMs = 1800

const partitionDuringLoad = (rng: Rng, nodes: string[]) => ({
  faults: [partition('two halves', load.to - partitionMs, load.to, partitionInHalf(toShuffled(rng, nodes)))],
})

const benchmarkFaults = [
  { suffix: '', description: 'no faults' },
  { suffix: '-loss', description: '10% message loss', setup: () => ({ loss: 0.1 }) },
  {
    suffix: '-partition',
    description: 'a 1.8 s partition',
    setup: partitionDuringLoad,
  },
]

/** Every cluster size with every fault. Each node reports before, during and after the load. */
const benchmarks = [5, 10, 25].flatMap((size) =>
  benchmarkFaults.map(({ suffix, description, setup }) => ({
    name: `replicas-${size}${suffix}`,
    title: `${size} replicas handle writes and reads with ${description}.`,
    plan(rng: Rng) {
      const nodes = nodeIds(size)
      const drawReports = (from: number, to: number) =>
        nodes.flatMap((node) => reports(randInt(rng, from, to - 1), [node]))
      const finalAt = load.to + replicaDefaults.settleMs
      const requests = [
        ...drawReports(1, load.from),
        ...drawLoad(rng, nodes),
        ...drawReports(load.from, load.to),
        ...drawReports(load.from, load.to + 1000),
        ...reports(finalAt, nodes),
        ...nodes.map((node) => read(finalAt, node, pickRandom(rng, keys))),
      ]
      return planStore(nodes, requests, setup?.(rng, nodes))
    },
  })),
)

/** The star's run. Every node reports when idle, during a partition, just after it, and with one broken link. */
function planLag(rng: Rng) {
  const nodes = nodeIds(5)
  const shuffled = toShuffled(rng, nodes)
  const [left = '', , right = ''] = shuffled
  const healAt = 8500
  const finalAt = healAt + replicaDefaults.settleMs
  const requests = [
    write(100, left, 'k1', 1001),
    ...reports(5200, nodes),
    write(5600, right, 'k1', 1002),
    write(5700, left, 'k2', 1003),
    ...[healAt - 100, healAt + 100, finalAt].flatMap((at) => reports(at, nodes)),
  ]
  const faults = [
    partition('two halves', 5500, healAt, partitionInHalf(shuffled)),
    partition('one broken link', healAt, finalAt + 100, partitionBetween([left], [right])),
  ]
  return planStore(nodes, requests, { faults })
}

/** The debrief's load, which is the same at every cluster size. */
export const fixedLoad = { writes: 20, readsPerWrite: 4, readDelayMs: 50 }

const debriefFaults = {
  none: () => ({}),
  '10% loss': () => ({ loss: 0.1 }),
  partition: partitionDuringLoad,
}

export type DebriefFault = keyof typeof debriefFaults

/** Keys take turns, so the latest write to a key is always the one that its reads follow. */
export function planFixedLoad(rng: Rng, size: number, fault: DebriefFault) {
  const nodes = nodeIds(size)
  const gapMs = (load.to - load.from) / fixedLoad.writes
  const writeTimes = times(fixedLoad.writes, (index) => load.from + Math.floor((index + rng()) * gapMs))
  const requests = writeTimes.flatMap((at, index) => {
    const [writer = '', ...others] = toShuffled(rng, nodes)
    const key = keys[index % keys.length] as string
    const readers = others.slice(0, fixedLoad.readsPerWrite)
    return [
      write(at, writer, key, 1001 + index),
      ...readers.map((node) => read(at + fixedLoad.readDelayMs, node, key)),
    ]
  })
  const until = load.to + convergeWithinMs
  const lastReport = { at: until - 1, node: 'n1', body: { type: 'bench_report' } }
  return planStore(nodes, [...requests, lastReport], { ...debriefFaults[fault](rng, nodes), until })
}

/** Ends with reads of every key, once the cluster has had time to converge after `quietAt`. */
function planReadsAfter(
  quietAt: number,
  nodes: string[],
  requests: ClientRequest[],
  observedKeys: string[],
  faults: Fault[] = [],
) {
  const finalAt = quietAt + replicaDefaults.settleMs
  const setup = { faults, observe: observeKeys('bench_read', observedKeys), until: finalAt + 200 }
  return readEveryKey(planStore(nodes, requests, setup), finalAt)
}

/** The final reads come first, because they show which unobserved keys a node must count. */
const reportAfterReads = (quietAt: number, nodes: string[]) =>
  reports(quietAt + replicaDefaults.settleMs + 1, nodes)

function planGenerated(rng: Rng, swarm: Swarm) {
  const { nodes, endsAt } = swarm
  // With accurate clocks, only a burst can overflow an 8-bit counter of the writes in one millisecond.
  const { slots, observedKeys } = drawKeySlots(rng, swarm, { keys, maxPerKey: 150, burstSize: 260 })
  const drawFollowUp = drawOperationMix(rng, ['none', 'read', 'report'])
  const followUpProbability = Math.min(1, 20 / slots.length)
  const requests = slots.flatMap(({ at, node, key, value }): ClientRequest[] => {
    const followUp = rng() < followUpProbability ? drawFollowUp() : 'none'
    const laterAt = at + pickRandom(rng, [0, randInt(rng, 1, 500)])
    const target = pickRandom(rng, nodes)
    return [
      write(at, node, key, value),
      ...(followUp === 'read' ? [read(laterAt, target, key)] : []),
      ...(followUp === 'report' ? reports(laterAt, [target]) : []),
    ]
  })
  const quietAt = Math.max(endsAt, slots.at(-1)?.at ?? 0)
  const finalReports = reportAfterReads(quietAt, nodes)
  return planReadsAfter(quietAt, nodes, [...requests, ...finalReports], observedKeys, swarm.network.faults)
}

export const scenarios: Scenario[] = [
  {
    name: 'tied-writes',
    title: 'Three replicas with several writes in the same millisecond.',
    plan: planTiedWrites,
  },
  ...twoReplicaScenarios(
    'store',
    ({ nodes, writes, keys, lastAt }) =>
      planReadsAfter(lastAt, nodes, toWriteRequests('bench_write', writes), keys),
    { reorders: false },
  ),
  ...benchmarks,
  {
    name: 'lag',
    title: 'Five replicas are idle, then partitioned, and then connected except for one link.',
    plan: planLag,
  },
  generatedScenario({
    runs: replaceShapes(standardRuns, { shortBacklog: 'hotItems' }),
    faultModel: {
      nodes: replicaFaultModel.nodes,
      latency: replicaFaultModel.latency,
      startMs: { min: 300, max: 1000 },
      maxPhases: 3,
      valueDeadlineMs: convergeWithinMs,
      partitions: { durationMs: { min: 100, max: 30_000 }, oneWay: true },
      loss: 0.1,
    },
    workload: planGenerated,
  }),
  ...listTimestampScenarios(planStore),
]

const sharedLimitRuns = createLimitRuns({
  judgedAs: 'generated',
  hasPartitions: true,
  plan({ nodes, writes, faults, quietAt }) {
    const requests = [...toWriteRequests('bench_write', writes), ...reportAfterReads(quietAt, nodes)]
    return planReadsAfter(quietAt, nodes, requests, sampleKeys(writes, 5), faults)
  },
})

export const limitRuns: LimitRuns = {
  ...sharedLimitRuns,
  keys: [
    sharedLimitRuns.keys,
    { judgedAs: 'generated', plan: (amount, rng) => planStaleBacklog(planStore, amount, rng) },
  ],
}
