import { fail, type Problem } from '#checks'
import { toLwwKvPlan } from '#demos'
import {
  convergeWithinMs,
  createRng,
  definePlans,
  drawRequestBursts,
  type FaultModel,
  type FaultSchedule,
  generatedScenario,
  isolateNode,
  nodeIds,
  observeVersions,
  partition,
  pickRandom,
  type Rng,
  randInt,
  type Scenario,
  type ScheduleSpace,
  toShuffled,
  twoReplicaScenarios,
  VersionedWorkload,
  versionsContract,
} from '#scenarios'
import {
  type ConflictMode,
  describeStoreChange,
  describeWrite,
  getStoreHistory,
  mergeVectors,
  type VersionVector,
} from '#stores'
import { findStoreWrites, type Json } from '#trace'
import { faultyNetwork, searchScenario, searchScenarioName } from '../../shared/schedules.ts'

const plan = definePlans({ contract: versionsContract, lingerMs: 100 })

/** Just past the convergence deadline. */
const readDelayMs = convergeWithinMs + 100

/** How long plans wait for a reply. Nodes reply from local state, so they need far less. */
const replyWithinMs = 1000

const maxSkewMs = 1000

/** Pairs each node with its own client: c1 for n1, and so on. */
const via = (node: string) => ({ node, client: node.replace('n', 'c') })

/** Several clients take turns on one node, and every write is read back. */
function planScript(mode: ConflictMode) {
  const workload = new VersionedWorkload(['n1'])
  // Omitting set_mode in vv mode tests that it is the default.
  if (mode === 'lww') workload.setMode('lww')
  let at = 20
  workload.read(at, 'n1', 'never written')
  const current = (key: string) => workload.contextAt('n1', key)
  const write = (client: string, key: string, value: Json, context = {}) => {
    at += 40
    const vc = workload.write({ at: at - 20, node: 'n1', client, key, value, context })
    workload.read(at, 'n1', key)
    return vc
  }
  // A vector with many entries.
  for (const client of ['c1', 'c2', 'c3', 'c4', 'c5', 'c6'])
    write(client, 'soup', `${client} was here`, current('soup'))
  // Contexts of varying staleness.
  write('c1', 'cart', 'milk')
  write('c1', 'cart', 'eggs')
  const bread = write('c2', 'cart', 'bread')
  const salt = write('c3', 'cart', 'salt')
  write('c1', 'cart', 'more eggs')
  const merged = write('c1', 'cart', 'eggs, bread, salt', current('cart'))
  write('c2', 'cart', 'brown bread', bread)
  write('c3', 'cart', 'all of it and tea', merged)
  write('c3', 'cart', 'sea salt', salt)
  write('c4', 'cart', 'jam')
  write('c4', 'cart', 'the end', current('cart'))
  // The example from task.md. It follows the longer sequences because its failures are the easiest to read.
  write('c1', 'x', 'a')
  write('c1', 'x', 'b')
  const stale = write('c2', 'x', 'c')
  write('c1', 'x', 'd', current('x'))
  write('c2', 'x', 'e', stale)
  // Equal values from different clients are siblings. Keep this last: a failure on equal values can't be diagnosed.
  write('c1', 'same', 7)
  write('c2', 'same', 7)
  return plan({ ...workload.setup, latency: { kind: 'constant', ms: 10 }, lingerMs: 6000 })
}

/** The same plan in both modes. Even seeds produce a tie. On odd seeds, the first write has the later timestamp. */
function planRace(mode: ConflictMode, seed: number) {
  const rng = createRng(seed, 'race')
  const nodes = nodeIds(3)
  const [first = '', second = ''] = toShuffled(rng, nodes)
  const [at, isTie] = [200 + randInt(rng, 0, 99), seed % 2 === 0]
  const drawSkew = (node: string) => (node === first ? randInt(rng, 400, maxSkewMs) : randInt(rng, 0, 300))
  const skew = isTie ? {} : Object.fromEntries(nodes.map((node) => [node, drawSkew(node)]))
  // The gap is shorter than the minimum latency, so neither node has seen the other's write.
  const secondAt = isTie ? at : at + randInt(rng, 1, 4)
  const workload = new VersionedWorkload(nodes)
  const write = (at: number, node: string, key: string, value: string, context = {}) =>
    workload.write({ at, ...via(node), key, value, context })
  workload.setMode(mode)
  write(at, first, 'cart', 'milk')
  write(secondAt, second, 'cart', 'bread')
  write(at + 50, first, 'note', 'call Ann')
  // The draft is overwritten immediately, so the dominating version may have the earlier timestamp.
  const draft = write(at + 100, first, 'draft', 'Dear Ann')
  write(secondAt + 100, second, 'draft', 'Dear Ann, dear Bob', draft)
  workload.assumeSynced()
  const readAt = at + 100 + readDelayMs
  workload.readAll(readAt)
  // Clients that have read everything resolve the conflict and overwrite the note.
  write(readAt + 100, first, 'cart', 'milk and bread', workload.contextAt(first, 'cart'))
  write(readAt + 100, second, 'note', 'done', workload.contextAt(second, 'note'))
  workload.readAll(readAt + 100 + readDelayMs)
  return plan({ ...workload.setup, skew })
}

/** The fast node writes last, so the outcome is the same for programs that advance timestamps past the stored one. */
function planSlowClock(rng: Rng) {
  const [slow = '', fast = ''] = toShuffled(rng, nodeIds(2))
  const [at, lagMs] = [200 + randInt(rng, 0, 99), 900]
  const workload = new VersionedWorkload(nodeIds(2))
  workload.setMode('lww')
  workload.write({ at, ...via(fast), key: 'x', value: 'ahead' })
  for (let count = 1; count <= 8; count++) {
    workload.write({ at: at + 100 * count, ...via(slow), key: 'x', value: `late ${count}` })
    workload.read(at + 100 * count, slow, 'x')
  }
  workload.write({ at: at + 2 * lagMs, ...via(fast), key: 'x', value: 'last' })
  workload.readAll(at + 2 * lagMs + readDelayMs)
  return plan({ ...workload.setup, skew: { [fast]: lagMs } })
}

const faultModel: FaultModel = {
  nodes: { min: 3, max: 5 },
  latency: { kind: 'uniform', min: 5, max: 20 },
  startMs: { min: 200, max: 1500 },
  maxPhases: 3,
  partitions: { durationMs: { min: 300, max: 30_000 } },
  loss: 0.1,
  duplicate: 0.1,
  reorder: { probability: 0.2, maxDelayMs: 200 },
  clockSkewMs: { min: 0, max: maxSkewMs },
}

/** In each burst, several nodes accept a write to one key at the same instant, so timestamps tie unless clocks are skewed. */
const planBursts = (mode: ConflictMode) => (rng: Rng, schedule: FaultSchedule) => {
  const workload = new VersionedWorkload(schedule.nodes)
  workload.setMode(mode)
  const unusedKeys = ['cart', 'name', 'city', 'note', 'list', 'draft']
  const writes: { at: number; node: string; client: string; key: string; vc: VersionVector }[] = []
  // In lww mode, bursts are further apart than the skew. Advancing a timestamp past the stored one, which the task
  // allows, then can't change the winner.
  const minGapMs = mode === 'lww' && schedule.network.skew !== undefined ? maxSkewMs + 100 : 10
  for (const { at, nodes } of [{ at: 5, nodes: schedule.nodes }, ...drawRequestBursts(rng, schedule)]) {
    if (writes.some((write) => at < write.at + minGapMs)) continue
    const isNewKey = workload.keys.length < 3 || rng() < 0.4
    const key = (isNewKey ? unusedKeys.shift() : undefined) ?? pickRandom(rng, workload.keys)
    const earlier = writes.filter((write) => write.key === key)
    for (const node of nodes) {
      // A client that may still be waiting for a reply would send its next write late.
      const lastWrites = [...new Map(writes.map((write) => [write.client, write])).values()]
      const idle = lastWrites.find((write) => write.node === node && write.at + replyWithinMs < at)
      const client = idle?.client ?? `c${lastWrites.length + 1}`
      const readProbability = pickRandom(rng, [0, 0.5, 1])
      const context = mergeVectors(earlier.filter(() => rng() < readProbability).map(({ vc }) => vc))
      const vc = workload.write({ at, node, client, key, value: `item ${writes.length + 1}`, context })
      writes.push({ at, node, client, key, vc })
    }
  }
  workload.readAll(schedule.endsAt + readDelayMs)
  return plan({ ...workload.setup, lingerMs: replyWithinMs })
}

/** In vv mode: two blind writes, one that dominates the first, and one that dominates all three. */
export const schedules: ScheduleSpace = {
  scenario: searchScenarioName,
  network: faultyNetwork,
  requests: [
    { type: 'vv_write', key: 'cart', value: 'milk', context: {} },
    { type: 'vv_write', key: 'cart', value: 'bread', context: {} },
    { type: 'vv_write', key: 'cart', value: 'oat milk', context: { c1: 1 } },
    { type: 'vv_write', key: 'cart', value: 'tea', context: { c1: 1, c2: 1, c3: 1 } },
  ],
  inOrder: true,
  maxMessagesPerLink: 2,
  plan(nodes, requests, faultFreeAt) {
    const reads = new VersionedWorkload(nodes)
    for (const node of nodes) reads.read(faultFreeAt + replyWithinMs + convergeWithinMs, node, 'cart')
    return plan({ ...reads.setup, requests: [...requests, ...reads.operations] })
  },
  settleMs: convergeWithinMs,
  replyWithinMs,
}

const modes: ConflictMode[] = ['vv', 'lww']

export const scenarios: Scenario[] = [
  ...modes.map((mode) => ({
    name: `script-${mode}`,
    title: `One node in ${mode} mode handles writes with empty, stale and current contexts.`,
    plan: () => planScript(mode),
  })),
  {
    name: 'race-vv',
    title:
      'Three nodes in vv mode; two clients write a key concurrently, and one later resolves the conflict.',
    plan: (_, seed) => planRace('vv', seed),
  },
  {
    name: 'race-lww',
    title: 'Three nodes in lww mode; two clients write a key concurrently.',
    seeds: 2,
    plan: (_, seed) => planRace('lww', seed),
  },
  {
    name: 'slow-clock-lww',
    title: "Two nodes in lww mode; the one with the slower clock overwrites the other's write.",
    plan: (_, seed) => planSlowClock(createRng(seed, 'behind')),
  },
  ...twoReplicaScenarios('store', ({ nodes, writes, keys, lastAt }) => {
    const workload = new VersionedWorkload(nodes)
    workload.setMode('vv')
    for (const { at, node, key, value } of writes)
      workload.write({ at, ...via(node), key, value, context: workload.contextAt(node, key) })
    for (const key of keys) for (const node of nodes) workload.read(lastAt + readDelayMs, node, key)
    return plan({ ...workload.setup, observe: observeVersions(keys) })
  }),
  ...modes.map((mode) =>
    generatedScenario({ name: `generated-${mode}`, seeds: 3, faultModel, workload: planBursts(mode) }),
  ),
  searchScenario(schedules),
]

/** Clients on both sides of a partition write to the same empty cart. The clocks are accurate. */
export function planCartRace(mode: ConflictMode) {
  const healAt = 1500
  const workload = new VersionedWorkload(nodeIds(3))
  workload.setMode(mode)
  workload.write({ at: 500, ...via('n1'), key: 'cart', value: 'milk' })
  workload.write({ at: 1000, ...via('n2'), key: 'cart', value: 'bread' })
  workload.read(healAt + readDelayMs, 'n1', 'cart')
  const faults = [partition('n1 isolated', 200, healAt, isolateNode(workload.nodes, 'n1'))]
  return plan({ ...workload.setup, faults })
}

export const problem: Problem = {
  task: '4.3',
  name: 'Keeps a write until a client that has seen it overwrites it',
  plan: () => toLwwKvPlan(planCartRace('lww')),
  *evaluate(run) {
    const [milk, bread] = findStoreWrites(run.index, { writeType: 'write', readType: 'kv_read' })
    const discarded = milk && getStoreHistory(run).spansOfEntry(milk.node, milk).at(-1)?.endEvent
    if (!milk || !bread || discarded?.kind !== 'forget') return
    yield fail({
      reason: 'acknowledged-write-lost',
      message: `n1 acknowledged "milk", and later replaced it with "bread" from a client that never saw it. The milk is gone, with no error.`,
      value: milk.entryId,
      steps: [
        describeWrite(milk, ', which acknowledged it'),
        describeWrite(bread, ' on the other side of a partition'),
        describeStoreChange(run, discarded),
      ],
    })
  },
}
