import {
  basicRuns,
  convergeWithinMs,
  createLimitRuns,
  createRng,
  definePlans,
  drawKeySlots,
  drawOperationMix,
  type FaultModel,
  generatedScenario,
  isolateNode,
  type LimitRuns,
  nodeIds,
  observeVersions,
  partition,
  pickInTurn,
  pickRandom,
  type Rng,
  randInt,
  randomDistinctValues,
  readEveryKey,
  replaceShapes,
  replicaFaultModel,
  type Scenario,
  type ScenarioRun,
  type Swarm,
  sameValueScenario,
  sampleKeys,
  standardRuns,
  stepHotClock,
  toShuffled,
  twoReplicaScenarios,
  VersionedWorkload,
  versionsContract,
} from '#scenarios'
import { type ConflictMode, mergeVectors, type VersionVector } from '#stores'
import type { Fault, Json } from '#trace'
import { lateAckScenario } from '../../../shared/late-ack.ts'

const lingerMs = 100

/** A client waits for each reply before its next write. If replies are late, it may still be writing at the planned end. */
const plan = definePlans({ contract: versionsContract, lingerMs, awaitsReplies: true })

/** Just past the convergence deadline. */
const readDelayMs = convergeWithinMs + 100

/** How long plans wait for a reply. Nodes reply from local state, so they need far less. */
const replyWithinMs = 1000

const maxSkewMs = 1000

/** Pairs each node with its own client: c1 for n1, and so on. */
const via = (node: string) => ({ node, client: node.replace('n', 'c') })

/** One of a node's own clients. Index 0 is c1 for the first node, and so on. */
const getClient = (nodes: string[], node: string, index: number) =>
  `c${nodes.indexOf(node) + 1 + nodes.length * index}`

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
  // The example from README.md. It follows the longer sequences because its failures are the easiest to read.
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

/** Different writes get the same name in a program that joins a client to a key or a count without a separator. */
function planAmbiguousNames() {
  // A report shows the smallest failing run, and the three-node race explains an ordinary merge bug better.
  const workload = new VersionedWorkload(nodeIds(4))
  let at = 0
  const write = (client: string, key: string, value: string) => {
    at += 40
    workload.write({ at, node: 'n1', client, key, value })
  }
  // "c1" + "1x" equals "c11" + "x".
  write('c1', '1x', 'milk')
  write('c11', 'x', 'bread')
  // "c1" + 11 equals "c11" + 1.
  for (let count = 1; count <= 11; count++) write('c1', 'x', `draft ${count}`)
  workload.readAll(at + readDelayMs)
  return plan({ ...workload.setup, lingerMs: replyWithinMs })
}

/** The same plan in both modes. In the first run, the first write has the later timestamp. The second run is a tie. */
function planRace(mode: ConflictMode, run: ScenarioRun) {
  const rng = createRng(run.seed, 'race')
  const nodes = nodeIds(3)
  const [first = '', second = ''] = toShuffled(rng, nodes)
  const at = 200 + randInt(rng, 0, 99)
  const isTie = pickInTurn(run.index, [false, true])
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

/** The slow node writes repeatedly, while its clock is still behind the timestamp of the fast node's write. */
function planSlowClock(rng: Rng) {
  const [slow = '', fast = ''] = toShuffled(rng, nodeIds(2))
  const at = 200 + randInt(rng, 0, 99)
  const lagMs = 900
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

/** Each key's last write overwrites a value whose clock time is as high or higher, so the clock alone can't rank it. */
function planOverwrites(rng: Rng) {
  const [slow = '', fast = ''] = toShuffled(rng, nodeIds(2))
  const at = 200 + randInt(rng, 0, 99)
  const workload = new VersionedWorkload(nodeIds(2))
  workload.setMode('lww')
  workload.write({ at, ...via(fast), key: 'cart', value: 'milk' })
  workload.write({ at, ...via(slow), key: 'note', value: 'call Ann' })
  // By now, even the slowest correct program has replicated both values.
  const overwriteAt = at + readDelayMs
  workload.write({ at: overwriteAt, ...via(slow), key: 'cart', value: 'bread' })
  // Two clients, so that both writes arrive in the same millisecond.
  workload.write({ at: overwriteAt, ...via(fast), key: 'note', value: 'call Bob' })
  workload.write({ at: overwriteAt, node: fast, client: 'c3', key: 'note', value: 'call Cy' })
  workload.readAll(overwriteAt + readDelayMs)
  // With a constant latency, the overwritten value arrives first, so a peer that sees a tie keeps it.
  const latency = { kind: 'constant', ms: 10 } as const
  return plan({ ...workload.setup, latency, skew: { [fast]: 2 * convergeWithinMs } })
}

const clockStepMs = { min: -5000, max: -1000 }

const faultModel: FaultModel = {
  ...replicaFaultModel,
  maxRequests: 300,
  valueDeadlineMs: convergeWithinMs,
  partitions: { durationMs: { min: 300, max: 30_000 }, oneWay: true },
  clockSkewMs: { min: -2 * maxSkewMs, max: 2 * maxSkewMs },
  clockStepMs,
}

const generatedKeys = ['cart', 'name', 'city', 'note', 'list']

/** A client sends a write only after the reply to its previous one. Generated runs allow this long for that reply. */
const turnaroundMs = 20

type PlannedWrite = { key: string; client: string; vc: VersionVector; arrivesBy: number }

/** The ways to choose the earlier writes that a client has read: none, all, its own, any one, or all up to some point. */
const readStyles: ((rng: Rng, earlier: PlannedWrite[], client: string) => PlannedWrite[])[] = [
  () => [],
  (_, earlier) => earlier,
  (_, earlier, client) => earlier.filter((write) => write.client === client),
  (rng, earlier) => toShuffled(rng, earlier).slice(0, 1),
  (rng, earlier) => earlier.slice(0, randInt(rng, 0, earlier.length)),
]

const planGenerated = (mode: ConflictMode) => (rng: Rng, swarm: Swarm) => {
  const { nodes, endsAt } = swarm
  // A merge may compare every pair of a key's versions, and a larger cluster merges more often.
  const maxPerKey = Math.ceil((mode === 'vv' ? 150 : 300) / Math.max(4, nodes.length))
  const { slots, observedKeys, isScripted } = drawKeySlots(rng, swarm, { keys: generatedKeys, maxPerKey })
  // A single client's blind writes replace each other.
  const drawReadStyle = drawOperationMix(rng, isScripted ? readStyles.slice(0, 1) : readStyles)
  const clientsPerNode = isScripted ? 1 : randInt(rng, 1, 3)
  const readProbability = pickRandom(rng, [0, 0.3])
  const workload = new VersionedWorkload(nodes)
  workload.setMode(mode)
  const writes: PlannedWrite[] = []
  for (const { at, node, key, value } of slots) {
    const client = getClient(nodes, node, randInt(rng, 0, clientsPerNode - 1))
    const earlier = writes.filter((write) => write.key === key && write.arrivesBy < at)
    const context = mergeVectors(drawReadStyle()(rng, earlier, client).map(({ vc }) => vc))
    const vc = workload.write({ at, node, client, key, value, context })
    const previousBy = writes.findLast((write) => write.client === client)?.arrivesBy ?? -Infinity
    writes.push({ key, client, vc, arrivesBy: Math.max(at, previousBy + turnaroundMs) })
    if (rng() < readProbability) workload.read(at, pickRandom(rng, [node, pickRandom(rng, nodes)]), key)
  }
  return planReadsAfter(workload, Math.max(endsAt, slots.at(-1)?.at ?? 0), observedKeys, swarm.network.faults)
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
    plan: (_, run) => planRace('vv', run),
  },
  {
    name: 'race-lww',
    title: 'Three nodes in lww mode; two clients write a key concurrently.',
    seeds: 2,
    plan: (_, run) => planRace('lww', run),
  },
  {
    name: 'slow-clock-lww',
    title: "Two nodes in lww mode; the one with the slower clock overwrites the other's write.",
    plan: (_, run) => planSlowClock(createRng(run.seed, 'behind')),
  },
  {
    name: 'overwrites-lww',
    title:
      'Two nodes in lww mode overwrite values from a clock that is 10 s ahead, and from the same millisecond.',
    plan: planOverwrites,
  },
  ...twoReplicaScenarios('store', ({ nodes, writes, keys, lastAt }) => {
    const workload = new VersionedWorkload(nodes)
    workload.setMode('vv')
    for (const { at, node, key, value } of writes)
      workload.write({ at, ...via(node), key, value, context: workload.contextAt(node, key) })
    return planReadsAfter(workload, lastAt, keys)
  }),
  {
    name: 'ambiguous-names-vv',
    title: 'Four nodes in vv mode; clients c1 and c11 write to the keys "1x" and "x".',
    plan: planAmbiguousNames,
  },
  ...(['vv', 'lww'] as const).map((mode) => ({
    ...sameValueScenario(({ nodes, writes, keys, lastAt }) => {
      const workload = new VersionedWorkload(nodes)
      workload.setMode(mode)
      for (const { at, node, key, value } of writes) workload.write({ at, ...via(node), key, value })
      return planReadsAfter(workload, lastAt, keys)
    }),
    name: `same-value-${mode}`,
  })),
  lateAckScenario(({ nodes, writes, keys, faults, faultFreeAt }) => {
    const workload = new VersionedWorkload(nodes)
    for (const { at, node, key, value } of writes) workload.write({ at, ...via(node), key, value })
    return planReadsAfter(workload, faultFreeAt, keys, faults)
  }),
  generatedScenario({
    name: 'generated-vv',
    runs: [...replaceShapes(basicRuns, { large: 'largest' }), 'lossy', 'dense'],
    faultModel,
    workload: planGenerated('vv'),
  }),
  generatedScenario({
    name: 'generated-lww',
    runs: replaceShapes(standardRuns, { shortBacklog: 'hotItems' }),
    faultModel,
    workload: planGenerated('lww'),
    extraFaults: (_, swarm) => stepHotClock(swarm, clockStepMs.min),
  }),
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

function planReadsAfter(
  workload: VersionedWorkload,
  lastAt: number,
  observedKeys: string[],
  faults: Fault[] = [],
) {
  const readAt = lastAt + readDelayMs
  const observe = observeVersions(observedKeys)
  // A client that late replies have held back drops its remaining writes, so the final reads still follow every write.
  const notAfter = readAt - convergeWithinMs - 1
  const requests = workload.operations.map((request) => ({ ...request, notAfter }))
  return readEveryKey(
    plan({ ...workload.setup, requests, faults, observe, until: readAt + lingerMs }),
    readAt,
  )
}

/** `graceMs` delays the final reads. */
const createLimitRunsWith = ({ maxKeysPerClient = Infinity, graceMs = 0 }) =>
  createLimitRuns({
    judgedAs: 'generated-vv',
    hasPartitions: true,
    canRunAlone: true,
    plan({ nodes, writes, faults, quietAt }) {
      const workload = new VersionedWorkload(nodes)
      const keys = [...new Set(writes.map(({ key }) => key))]
      const clientsPerNode = Math.max(1, Math.ceil(keys.length / maxKeysPerClient))
      for (const { at, node, key, value } of writes) {
        const client = getClient(nodes, node, keys.indexOf(key) % clientsPerNode)
        workload.write({ at, node, client, key, value, context: workload.contextAt(node, key) })
      }
      return planReadsAfter(workload, quietAt + graceMs, sampleKeys(writes), faults)
    },
  })

const oneClientRuns = createLimitRunsWith({})

export const limitRuns: LimitRuns = {
  ...oneClientRuns,
  // One client tests what a node keeps for each client. Many bring all of the keys even to a node that replies late.
  keys: [oneClientRuns.keys, createLimitRunsWith({ maxKeysPerClient: 10 }).keys],
  // Time for all of one client's writes, if each reply takes 50 ms.
  repeats: createLimitRunsWith({ graceMs: 30_000 }).repeats,
  // Each client writes once without a context. Then one resolves all of those siblings, and overwrites the result.
  clients: {
    judgedAs: 'generated-vv',
    plan(count, rng) {
      const workload = new VersionedWorkload(nodeIds(2))
      const [resolved = 0, last = 0, ...values] = randomDistinctValues(rng, count + 2)
      const write = (at: number, client: number, value: Json, context = {}) =>
        workload.write({ at, node: 'n1', client: `c${1001 + client}`, key: 'x', value, context })
      for (const [index, value] of values.entries()) write(100 + index, index, value)
      const resolvedAt = 1000 + count
      write(resolvedAt, 0, resolved, workload.contextAt('n1', 'x'))
      write(resolvedAt + 500, count - 1, last, workload.contextAt('n1', 'x'))
      return planReadsAfter(workload, resolvedAt + 500, ['x'])
    },
  },
}
