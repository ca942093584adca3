// Runs that expose a write which gets the wrong timestamp, or loses its own on the way. Either of two concurrent writes may
// win, so each run turns that into replicas that disagree, or into an overwritten value that comes back.

import {
  type ClientRequest,
  isolateNode,
  type KeySlot,
  nodeIds,
  type PlanSetup,
  partition,
  type Rng,
  randInt,
  replicaDefaults,
  type Scenario,
  sendToAll,
  times,
  toShuffled,
} from '#scenarios'
import type { PlanDraft } from '#trace'
import { observeKeys, toWriteRequests } from '../../../shared/stores.ts'

type Write = Omit<KeySlot, 'value'>

/** Clients read the `contestedKeys` on every node, once the cluster has had time to converge after `quietAt`. */
type Workload = {
  nodes: string[]
  writes: Write[]
  contestedKeys: string[]
  quietAt: number
  setup: PlanSetup
}

/** Writes to `count` keys that no other node writes, spread evenly over an interval. */
const listBacklog = (node: string, count: number, from: number, durationMs: number): Write[] =>
  times(count, (index) => ({
    at: from + Math.floor((index * durationMs) / count),
    node,
    key: `${node}-${index + 1}`,
  }))

/** `newer` writes just after `older`. It writes twice, so that it also wins in a store that counts each key's versions. */
const listConflict = (at: number, key: string, older: string, newer: string): Write[] => [
  { at, node: older, key },
  { at: at + 1, node: newer, key },
  { at: at + 2, node: newer, key },
]

/**
 * Exposes a bulk transfer with one timestamp for all its keys. Each side has the older write to one key, which a later timestamp
 * would make win, and the newer write to another, which an earlier one would make lose. These writes are in the middle of
 * the backlog and close together, so the same holds for one page of it.
 */
function buildCrossedBacklogs(rng: Rng): Workload {
  const nodes = nodeIds(2)
  const [left = '', right = ''] = toShuffled(rng, nodes)
  const at = randInt(rng, 1100, 1300)
  const healAt = 1600
  const writes = [
    ...listConflict(at, 'x', left, right),
    ...listConflict(at + 20, 'y', right, left),
    ...nodes.flatMap((node) => listBacklog(node, 110, 1000, 500)),
  ]
  const faults = [partition('n1-n2', 950, healAt, isolateNode(nodes, 'n1'))]
  return { nodes, writes, contestedKeys: ['x', 'y'], quietAt: healAt, setup: { faults } }
}

/**
 * The same, with up to the task's limit on keys. If nodes compare versions first and send only winners, a raised timestamp does no harm
 * between two of them. So n3 catches up from n1 first, whose backlog has a value of x that n2 has overwritten in the meantime.
 */
function buildStaleBacklog(rng: Rng, keyCount: number): Workload {
  const nodes = nodeIds(3)
  const healAt = 2400
  const writes = [
    { at: 100, node: 'n1', key: 'x' },
    { at: 1010, node: 'n2', key: 'x' },
    ...listConflict(randInt(rng, 1100, 1400), 'y', 'n2', 'n1'),
    ...listBacklog('n1', Math.max(0, keyCount - 2), 1020, 550),
  ]
  const faults = [
    partition('n3 alone', 50, 1600, isolateNode(nodes, 'n3')),
    partition('n2 alone', 1000, healAt, isolateNode(nodes, 'n2')),
  ]
  return { nodes, writes, contestedKeys: ['x', 'y'], quietAt: healAt, setup: { faults } }
}

/**
 * Exposes two writes that get the same timestamp, even if only a timer sends them. For 300 ms, each millisecond has two writes
 * to a new key, so any round in that time sends a first write without the second. Most slower timers are due at 3 s.
 * Simulated timers fire on whole milliseconds, so both clocks tick halfway between those.
 */
function buildSplitMilliseconds(): Workload {
  const middles = listBacklog('n1', 300, 2850, 300)
  return {
    nodes: nodeIds(2),
    writes: middles.flatMap((write) => [-0.25, 0.25].map((offset) => ({ ...write, at: write.at + offset }))),
    contestedKeys: middles.map(({ key }) => key),
    quietAt: 3150,
    setup: { startSpreadMs: 0, skew: { n1: 0.5, n2: 0.5 } },
  }
}

/** Exposes an 8-bit count of the writes in one millisecond. Without a fault, the peer can see the count before it wraps. */
function buildBurst(): Workload {
  const at = 110
  const writes = times(260, () => ({ at, node: 'n1', key: 'x' }))
  return { nodes: nodeIds(2), writes, contestedKeys: ['x'], quietAt: at, setup: {} }
}

type PlanStore = (nodes: string[], requests: ClientRequest[], setup: PlanSetup) => PlanDraft

function toPlan(planStore: PlanStore, { nodes, writes, contestedKeys, quietAt, setup }: Workload): PlanDraft {
  const slots = writes
    .toSorted((a, b) => a.at - b.at)
    .map((write, index) => ({ ...write, value: 81_001 + index }))
  const reads = contestedKeys.flatMap((key) =>
    sendToAll(quietAt + replicaDefaults.settleMs, nodes, { type: 'bench_read', key }),
  )
  // Each observed key costs a read after every event.
  const observe = observeKeys('bench_read', contestedKeys.slice(0, 2))
  return planStore(nodes, [...toWriteRequests('bench_write', slots), ...reads], { ...setup, observe })
}

export const listTimestampScenarios = (planStore: PlanStore): Scenario[] => [
  {
    name: 'crossed-backlogs',
    title: 'Two partitioned replicas each accept a backlog, with an older and a newer write than the other.',
    plan: (rng) => toPlan(planStore, buildCrossedBacklogs(rng)),
  },
  {
    name: 'split-millisecond',
    title: 'A replica accepts two writes to a key in each millisecond, so a round can fall between them.',
    plan: () => toPlan(planStore, buildSplitMilliseconds()),
  },
  {
    name: 'burst',
    title: 'A replica accepts 260 writes to a key in the same millisecond.',
    plan: () => toPlan(planStore, buildBurst()),
  },
]

/** A limit run, because Go nodes skip those. Their library exits on a message of over 64 KiB, which this store would fill. */
export const planStaleBacklog = (planStore: PlanStore, keyCount: number, rng: Rng): PlanDraft =>
  toPlan(planStore, buildStaleBacklog(rng, keyCount))
