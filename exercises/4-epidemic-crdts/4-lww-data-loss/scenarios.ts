import type { ConflictMode, Scenario } from '#checks'
import {
  buildVersionsPlan,
  createRng,
  nodeIds,
  type Rng,
  randInt,
  toShuffled,
  VersionedWorkload,
} from '#scenarios'
import type { PlanDraft } from '#trace'
import { inFlightWritesScenario } from '../../shared-scenarios.ts'
import { searchScenario } from '../../shared-schedules.ts'
import { convergeWithinMs } from './bounds.ts'
import { generatedScenarios } from './scenarios/generated.ts'
import { schedules } from './scenarios/schedules.ts'
import { buildScript } from './scenarios/script.ts'

const marginMs = 100
const readDelayMs = convergeWithinMs + marginMs

/** Shorter than the minimum latency, so neither node in a race has seen the other's write. */
const raceMs = 4
/** The first writer's clock is always the furthest ahead. */
const skewRangeMs = { first: { min: 400, max: 1000 }, others: { min: 0, max: 300 } }

/** Pairs each node with its own client: c1 for n1, and so on. */
const via = (node: string) => ({ node, client: node.replace('n', 'c') })

/**
 * Two clients write three keys through different nodes. The plan is the same in both modes.
 * - "cart" gets two concurrent writes, and later one that resolves the conflict.
 * - "note" is overwritten by a client that has read it.
 * - "draft" is overwritten immediately, so the dominating version may have the earlier timestamp.
 *
 * Odd seeds skew the clocks so that the first write has the later timestamp. Even seeds produce a tie.
 */
function buildRacePlan(mode: ConflictMode, seed: number): PlanDraft {
  const rng = createRng(seed, 'race')
  const nodes = nodeIds(3)
  const workload = new VersionedWorkload(nodes)
  const [first = '', second = ''] = toShuffled(rng, nodes)
  const [at, isTie] = [200 + randInt(rng, 0, 99), seed % 2 === 0]
  const skewOf = (node: string) => {
    const { min, max } = node === first ? skewRangeMs.first : skewRangeMs.others
    return randInt(rng, min, max)
  }
  const skew = isTie ? {} : Object.fromEntries(nodes.map((node) => [node, skewOf(node)]))
  const note = { key: 'note', ...via(first) }
  const cart = { key: 'cart', at, ...via(first) }
  workload.setMode(mode)
  workload.write({ ...cart, value: 'milk' })
  const secondAt = isTie ? at : at + randInt(rng, 1, raceMs)
  workload.write({ ...cart, at: secondAt, ...via(second), value: 'bread' })
  workload.write({ ...note, at: at + 50, value: 'call Ann' })
  const draft = { key: 'draft', at: at + 100, ...via(first) }
  const draftVector = workload.write({ ...draft, value: 'Dear Ann' })
  const revision = { ...draft, at: secondAt + 100, ...via(second) }
  workload.write({ ...revision, value: 'Dear Ann, dear Bob', context: draftVector })
  workload.assumeSynced()
  const readAt = at + 100 + readDelayMs
  workload.readAll(readAt)
  const cartContext = workload.contextAt(first, 'cart')
  workload.write({ ...cart, at: readAt + 100, value: 'milk and bread', context: cartContext })
  const noteContext = workload.contextAt(second, 'note')
  workload.write({ ...note, at: readAt + 100, ...via(second), value: 'done', context: noteContext })
  workload.readAll(readAt + 100 + readDelayMs)
  const until = readAt + 100 + readDelayMs + marginMs
  return buildVersionsPlan(workload, { skew, until })
}

const slowNode = { lagMs: 900, writes: 8, everyMs: 100 }

/**
 * In lww mode, a node with a slow clock repeatedly overwrites a peer's version, and each write is read back. The peer
 * writes last, so the outcome is the same for programs that advance timestamps past the stored one.
 */
function buildSlowClockPlan(rng: Rng): PlanDraft {
  const nodes = nodeIds(2)
  const [slow = '', fast = ''] = toShuffled(rng, nodes)
  const workload = new VersionedWorkload(nodes)
  workload.setMode('lww')
  const at = 200 + randInt(rng, 0, 99)
  const fastWriter = { key: 'x', ...via(fast) }
  workload.write({ ...fastWriter, at, value: 'ahead' })
  for (let count = 1; count <= slowNode.writes; count++) {
    const writeAt = at + count * slowNode.everyMs
    workload.write({ key: 'x', ...via(slow), at: writeAt, value: `late ${count}` })
    workload.read(writeAt, slow, 'x')
  }
  const lastAt = at + 2 * slowNode.lagMs
  workload.write({ ...fastWriter, at: lastAt, value: 'last' })
  workload.readAll(lastAt + readDelayMs)
  return buildVersionsPlan(workload, {
    skew: { [fast]: slowNode.lagMs },
    until: lastAt + readDelayMs + marginMs,
  })
}

function buildSingleNodePlan(mode: ConflictMode): PlanDraft {
  const workload = buildScript(mode)
  return buildVersionsPlan(workload, { until: workload.until, latency: { kind: 'constant', ms: 10 } })
}

export const scenarios: Scenario[] = [
  {
    name: 'talk-vv',
    title: 'One node in vv mode handles writes with empty, stale and current contexts.',
    seeds: 1,
    plan: () => buildSingleNodePlan('vv'),
  },
  {
    name: 'talk-lww',
    title: 'One node in lww mode handles writes with empty, stale and current contexts.',
    seeds: 1,
    plan: () => buildSingleNodePlan('lww'),
  },
  {
    name: 'race-vv',
    title:
      'Three nodes in vv mode; two clients write a key concurrently, and one later resolves the conflict.',
    seeds: 2,
    plan: (_, seed) => buildRacePlan('vv', seed),
  },
  {
    name: 'race-lww',
    title: 'Three nodes in lww mode; two clients write a key concurrently.',
    seeds: 2,
    plan: (_, seed) => buildRacePlan('lww', seed),
  },
  {
    name: 'behind-lww',
    title: "Two nodes in lww mode; the one with the slower clock overwrites the other's write.",
    seeds: 1,
    plan: (_, seed) => buildSlowClockPlan(createRng(seed, 'behind')),
  },
  inFlightWritesScenario(({ nodes, writes, lastAt }) => {
    const workload = new VersionedWorkload(nodes)
    workload.setMode('vv')
    for (const { at, node, key, value } of writes)
      workload.write({ at, ...via(node), key, value, context: workload.contextAt(node, key) })
    workload.readAll(lastAt + readDelayMs)
    return buildVersionsPlan(workload, { until: lastAt + readDelayMs + marginMs })
  }),
  ...generatedScenarios,
  searchScenario(schedules),
]
