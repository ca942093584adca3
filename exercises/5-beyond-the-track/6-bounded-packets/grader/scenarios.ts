import {
  createLimitRuns,
  definePlans,
  drawKeySlots,
  generatedScenario,
  isolateNode,
  type KeySlot,
  type LimitRuns,
  nodeIds,
  type PlanSetup,
  partition,
  partitionInHalf,
  pickInTurn,
  type ReplySchemas,
  type Rng,
  randInt,
  randomDistinctValues,
  replicaFaultModel,
  type Scenario,
  sameValueScenario,
  sampleKeys,
  sendToAll,
  toShuffled,
} from '#scenarios'
import type { Contract, Fault } from '#trace'
import { lateAckScenario } from '../../../shared/late-ack.ts'
import { observeKeys, toWriteRequests } from '../../../shared/stores.ts'
import { fairWithinMs, idleWindowMs } from './checks.ts'
import { convergeWithinMs, listQuietIntervals, maxPacketBytes } from './model.ts'

export const contract: Contract = { write: { key: 'string', value: 'any' }, kv_read: { key: 'string' } }

export const replySchemas: ReplySchemas = {
  write: { type: 'write_ok', fields: { ts: 'number' } },
  kv_read: { type: 'kv_read_ok', fields: { key: 'string', value: 'any', ts: 'number' }, errors: [20] },
}

const maxKeys = 1000
/** For a key and its value. One entry then fits in a packet, beside a digest. */
const maxEntryBytes = 800
/** Clients read just after a deadline. The next write or fault comes a little later. */
const quietMs = convergeWithinMs + 200

const plan = definePlans({ contract, maxPacketBytes, lingerMs: 400 })

/** A plan without client reads. It observes the first and the last key, unless `keys` names others. */
export function planWrites(writes: KeySlot[], setup: PlanSetup, keys = sampleKeys(writes)) {
  const requests = [...toWriteRequests('write', writes), ...(setup.requests ?? [])].sort(
    (a, b) => a.at - b.at,
  )
  return plan({ ...setup, requests, observe: observeKeys('kv_read', keys) })
}

/** Clients read every key on every node after each deadline. */
function planCluster(writes: KeySlot[], setup: PlanSetup, keys?: string[]) {
  const draft = planWrites(writes, setup, keys)
  const requests = listQuietIntervals(draft).flatMap(({ deadline }) =>
    [...new Set(writes.filter(({ at }) => at < deadline).map(({ key }) => key))].flatMap((key) =>
      sendToAll(deadline + 50, draft.nodes, { type: 'kv_read', key }),
    ),
  )
  return planWrites(writes, { ...setup, requests }, keys)
}

/** Writes to new keys, one per millisecond. The nodes take turns. */
export function drawWrites(rng: Rng, count: number, from: number, nodes: string[], firstKey = 1): KeySlot[] {
  return randomDistinctValues(rng, count).map((value, index) => ({
    at: from + index,
    node: nodes[index % nodes.length] as string,
    key: `k${firstKey + index}`,
    value,
  }))
}

/** Makes every third value long, so that a packet often has room for a later entry, but not for the next one. */
function lengthenValues(rng: Rng, writes: KeySlot[], filler: string, maxRepeats: number): KeySlot[] {
  return writes.map((write, index) =>
    index % 3 === 1
      ? { ...write, value: filler.repeat(randInt(rng, maxRepeats / 2, maxRepeats)) + write.value }
      : write,
  )
}

/** The writes arrive while n1 is cut off. */
function planBacklog(size: number, writes: KeySlot[]) {
  const nodes = nodeIds(size)
  const healAt = 500 + writes.length
  return planCluster(writes, { nodes, faults: [partition('n1 alone', 50, healAt, isolateNode(nodes, 'n1'))] })
}

/**
 * After its first restart, the node accepts writes before it can hear from a peer. After its second, nobody writes, and the
 * network loses its first messages.
 */
function planRestarts(rng: Rng, size: number, keyCount: number) {
  const nodes = nodeIds(size)
  const [node = '', peer = ''] = toShuffled(rng, nodes)
  const old = drawWrites(rng, keyCount, 100, [node, peer, node, ...nodes])
  // The node is up for much longer than it gets to recover, so a message counter that restarts can't catch up in time.
  const crashAt = 100 + keyCount + 3 * quietMs
  const restartAt = crashAt + randInt(rng, 300, 3000)
  const healAt = restartAt + randInt(rng, 1500, 3000)
  const whileDown = drawWrites(rng, 1, crashAt + 100, [peer], keyCount + 1)
  const fresh = drawWrites(rng, 3, restartAt + 5, [node], keyCount + 2)
  // It overwrites one of its own keys, and one of a peer's.
  const overwrites = drawWrites(rng, 2, restartAt + 10, [node])
  const againAt = healAt + quietMs
  const faults: Fault[] = [
    { kind: 'crash', node, at: crashAt, restartAt },
    partition(`${node} alone`, restartAt, healAt, isolateNode(nodes, node)),
    { kind: 'crash', node, at: againAt, restartAt: againAt + 500 },
    partition(`${node} alone again`, againAt + 500, againAt + 2000, isolateNode(nodes, node)),
  ]
  return planCluster([...old, ...whileDown, ...fresh, ...overwrites], { nodes, faults }, [
    'k1',
    `k${keyCount + 2}`,
  ])
}

/**
 * A full store is idle, and then each of three partitions hides one overwrite. With more nodes or a slower link, fast
 * rounds would start the same repair several times, which multiplies the cost of a correct design.
 */
function planOneKeyRepairs(rng: Rng) {
  const nodes = nodeIds(2)
  // Long enough to lose a push, even if it's batched or repeated for a few rounds.
  const partitionMs = 10_000
  const getStart = (index: number) => 100 + maxKeys + 2 * quietMs + index * (partitionMs + quietMs)
  // A program may scan its store until the digests match. A scan from either end is far from one of these keys, by age
  // and by name. A scan that resumes where it stopped must go all the way around for the repeated key.
  const keys = ['k1', 'k999', 'k999']
  const writes = drawWrites(rng, maxKeys + keys.length, 100, ['n1']).map((write, index) => {
    const key = keys[index - maxKeys]
    return key === undefined ? write : { ...write, key, at: getStart(index - maxKeys) + 100 }
  })
  const faults = keys.map((_, index) =>
    partition('n1 alone', getStart(index), getStart(index) + partitionMs, isolateNode(nodes, 'n1')),
  )
  const until = getStart(keys.length)
  return planWrites(writes, { nodes, faults, latency: { kind: 'constant', ms: 1 }, until }, [
    ...new Set(keys),
  ])
}

export const scenarios: Scenario[] = [
  {
    name: 'few-packets',
    title: 'Two nodes; one accepts 60 keys during a partition.',
    plan: (rng) => planBacklog(2, drawWrites(rng, 60, 100, ['n1'])),
  },
  {
    name: 'long-values',
    title:
      'Two nodes; one accepts short and long values during a partition. Some runs have multi-byte characters.',
    seeds: 2,
    plan(rng, run) {
      const writes = drawWrites(rng, 24, 100, ['n1'])
      const { character, count } = pickInTurn(run.index, [
        { character: '.', count: 780 },
        { character: '語', count: 260 },
      ])
      return planBacklog(2, lengthenValues(rng, writes, character, count))
    },
  },
  {
    name: 'long-keys',
    title: 'Two nodes; each accepts 20 long keys during a partition. They differ only at the end.',
    plan(rng) {
      const writes = drawWrites(rng, 40, 100, nodeIds(2))
      return planBacklog(
        2,
        writes.map((write) => ({ ...write, key: '.'.repeat(780) + write.key })),
      )
    },
  },
  {
    name: 'overwrites',
    title: 'Two nodes; one writes each of 50 keys twice, often while the first write is in flight.',
    plan(rng) {
      // A program may sync everything when it first hears from a peer, which would hide a lost overwrite.
      const writes = drawWrites(rng, 50, 0, ['n1']).map((write) => ({ ...write, at: 6000 + 23 * write.at }))
      const again = writes.map((write) => ({
        ...write,
        at: write.at + randInt(rng, 50, 500),
        value: randomDistinctValues(rng, 1)[0] as number,
      }))
      return planCluster([...writes, ...again], { nodes: nodeIds(2), latency: { kind: 'constant', ms: 20 } })
    },
  },
  {
    name: 'partition',
    title: 'Five nodes under message loss; both sides of a partition write the same 100 keys.',
    plan(rng) {
      const nodes = nodeIds(5)
      const writes = [300, 2300].flatMap((at) => drawWrites(rng, 100, at, toShuffled(rng, nodes)))
      const faults: Fault[] = [
        partition('halves', 200, 3000, partitionInHalf(nodes)),
        { kind: 'loss', from: 0, to: 4000, probability: 0.2 },
      ]
      return planCluster(writes, { nodes, faults }, ['k1', 'k2', 'k100'])
    },
  },
  {
    name: 'restart',
    title: 'A node of a small store restarts twice, and accepts writes before it hears from a peer.',
    plan: (rng) => planRestarts(rng, 2, 8),
  },
  {
    name: 'large-restart',
    title: 'The same, with three nodes and 200 keys.',
    plan: (rng) => planRestarts(rng, 3, 200),
  },
  {
    name: 'idle',
    title: 'Three nodes are idle with 5 keys, and then with 1,000.',
    plan(rng) {
      const nodes = nodeIds(3)
      const secondAt = 100 + quietMs + idleWindowMs
      const writes = [...drawWrites(rng, 5, 100, nodes), ...drawWrites(rng, maxKeys - 5, secondAt, nodes, 6)]
      return planWrites(writes, { nodes, until: secondAt + maxKeys + quietMs + idleWindowMs })
    },
  },
  {
    name: 'one-key',
    title: 'Two nodes share 1,000 keys; one key changes during each of three partitions.',
    isHeavy: true,
    plan: planOneKeyRepairs,
  },
  {
    name: 'busy-writer',
    title: 'Four nodes; two accept a write while another catches up on the backlog of the fourth.',
    plan(rng) {
      const nodes = nodeIds(4)
      // Every peer then has the backlog, so no exchange is free of it. n2 precedes a writer in either order of IDs.
      const healAt = 50 + convergeWithinMs
      const backlog = drawWrites(rng, maxKeys - 2, 100, ['n2'])
      const writes = drawWrites(rng, 2, healAt + 500, ['n1', 'n3'], maxKeys - 1)
      const faults = [partition('n4 alone', 50, healAt, isolateNode(nodes, 'n4'))]
      return planWrites(
        [...backlog, ...writes],
        { nodes, faults, until: healAt + 600 + fairWithinMs },
        sampleKeys(writes),
      )
    },
  },
  {
    name: 'large-backlog',
    title: 'Four nodes; one accepts 1,000 keys during a partition, and they spread under message loss.',
    isHeavy: true,
    plan(rng) {
      const nodes = nodeIds(4)
      const faults: Fault[] = [
        partition('n1 alone', 50, 1500, isolateNode(nodes, 'n1')),
        { kind: 'loss', from: 0, to: 4000, probability: 0.2 },
      ]
      return planCluster(drawWrites(rng, maxKeys, 100, ['n1']), {
        nodes,
        faults,
        duplicate: 0.1,
        reorder: 0.2,
        reorderMs: 300,
      })
    },
  },
  sameValueScenario(({ nodes, writes }) => planCluster(writes, { nodes }), convergeWithinMs),
  lateAckScenario(({ nodes, writes, faults }) => planCluster(writes, { nodes, faults })),
  generatedScenario({
    runs: [
      'small',
      'allValues',
      'longFault',
      'unusualValues',
      'medium',
      'ambiguousValues',
      'lossy',
      'hotItems',
      'shortBacklog',
    ],
    faultModel: {
      ...replicaFaultModel,
      nodes: { min: 2, max: 5 },
      maxRequests: 300,
      gapMs: { min: 20, max: 6000 },
      partitions: { durationMs: { min: 300, max: 20_000 }, oneWay: true },
    },
    workload(rng, swarm) {
      const { slots, observedKeys } = drawKeySlots(rng, swarm, { keys: ['x', 'y', 'z', 'w'] })
      const writes = slots.filter(
        ({ key, value }) => Buffer.byteLength(JSON.stringify([key, value])) <= maxEntryBytes,
      )
      return planCluster(writes, { nodes: swarm.nodes, faults: swarm.network.faults }, observedKeys)
    },
  }),
]

export const limitRuns: LimitRuns = {
  partition: createLimitRuns({
    judgedAs: 'generated',
    spreadMs: quietMs,
    hasPartitions: true,
    plan: ({ nodes, writes, faults }) => planCluster(writes, { nodes, faults }),
  }).partition,
}

/** The deadline of task 4.3. */
export const earlierDeadlineMs = 5000
