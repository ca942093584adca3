import {
  type ClientRequest,
  convergeWithinMs,
  createLimitRuns,
  definePlans,
  drawKeySlots,
  drawOperationMix,
  generatedScenario,
  type HistoryRequest,
  isolatedSetup,
  type LimitRuns,
  nodeIds,
  type PlanSetup,
  partition,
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
  standardRuns,
  stepHotClock,
  times,
  toShuffled,
  twoReplicaScenarios,
} from '#scenarios'
import { type Body, type Contract, epochMs, type Json } from '#trace'
import { lastMergeScenario } from '../../../shared/last-merge.ts'
import { lateAckScenario } from '../../../shared/late-ack.ts'
import { observeKeys, toWriteRequests } from '../../../shared/stores.ts'

export const contract: Contract = {
  write: { key: 'string', value: 'any' },
  kv_read: { key: 'string' },
  kv_merge: { entries: 'object' },
}

export const replySchemas: ReplySchemas = {
  write: { type: 'write_ok', fields: { ts: 'number' } },
  kv_read: { type: 'kv_read_ok', fields: { key: 'string', value: 'any', ts: 'number' }, errors: [20] },
  kv_merge: { type: 'kv_merge_ok', fields: {} },
}

/** The largest clock offset, not counting clock jumps. */
const maxSkewMs = 2000

const clockStepMs = { min: -5000, max: -1000 }

/** Two ordinary keys, a falsy one, and one that breaks plain objects. */
const keys = ['x', 'y', '', '__proto__']

export const write = (key: string, value: Json) => ({ body: { type: 'write', key, value } })
const read = (key: string) => ({ body: { type: 'kv_read', key } })

/** Takes key-entry pairs, because `__proto__` in an object literal would set the prototype. */
const merge = (...entries: [string, Json][]) => ({
  body: { type: 'kv_merge', entries: Object.fromEntries(entries) },
})

/** `at` is in seconds since the start of the run. */
const entry = (value: Json, at: number, node: string): Json => ({ value, ts: epochMs / 1000 + at, node })

/** Sends the request as soon as the previous one completes, within the same millisecond. */
const immediately = (request: HistoryRequest) => ({ ...request, at: 0 })

const lingerMs = 400

const plan = definePlans({ contract, lingerMs })

const planIsolated = (histories: HistoryRequest[][], observedKeys: string[], until: number) =>
  plan({ ...isolatedSetup(histories, until), observe: observeKeys('kv_read', observedKeys) })

/** Sends the requests, then reads every key on every node after the convergence deadline. */
export function planCluster(setup: PlanSetup, observedKeys = keys) {
  const { requests = [], faults = [], faultFreeAt = 0 } = setup
  const healTimes = faults.flatMap((fault) => (fault.kind === 'partition' ? fault.to : []))
  const at = Math.max(...requests.map(({ at }) => at), ...healTimes, faultFreeAt) + replicaDefaults.settleMs
  return readEveryKey(
    plan({ ...setup, observe: observeKeys('kv_read', observedKeys), until: at + lingerMs }),
    at,
  )
}

/** Keys that are falsy, inherited by plain objects, or otherwise unusual. */
const edgeCaseKeys = ['', 'constructor', '__proto__', 'toString', 'ü', 'a b']

/** Values that are easy to mistake for a missing one. */
const emptyValues: Json[] = [null, false, 0, '', [], {}]

const nested = { b: [1, { d: null, c: 'x' }], a: { '10': 1, '9': 2 } }

// Offsets in seconds that lie well outside the run.
const past = -100
const future = 100

/** The reference model in model.ts computes the expected replies. */
const script: HistoryRequest[] = [
  ...['x', ...edgeCaseKeys].map(read),
  write('x', 1),
  read('x'),
  ...[2, 2, 1, 0].flatMap((value) => [write('x', value), read('x')]).map(immediately),
  ...edgeCaseKeys.flatMap((key) => [write(key, `under ${key}`), read(key)]),
  ...emptyValues.flatMap((value) => [write('empty', value), read('empty')]),
  write('nested', nested),
  read('nested'),
  read('unwritten'),
  merge(),
  // An older entry.
  merge(['x', entry('old', past, 'n2')]),
  read('x'),
  // The higher node ID, as a string, breaks ties regardless of the value.
  ...Object.entries({ n3: 'first', n8: 'other', n6: 'zzz', n9: 'a', n10: 'ten' }).flatMap(([node, value]) => [
    merge(['t', entry(value, 7, node)]),
    read('t'),
  ]),
  // A newer entry.
  merge(['x', entry('new', future, 'n2')]),
  read('x'),
  // A write must beat a merged entry that is ahead of the clock.
  write('x', 'mine'),
  read('x'),
  write('x', 'mine again'),
  read('x'),
  // Batches in which only some entries win.
  merge(['m1', entry(1, 5, 'n2')], ['m2', entry(2, 5, 'n4')], ['x', entry('late', past, 'n9')]),
  merge(
    ['m1', entry(1, 5, 'n2')],
    ['m2', entry(3, 6, 'n4')],
    ['m3', entry(null, 5, 'n3')],
    ['m4', entry(false, 0, 'n2')],
  ),
  ...['m1', 'm2', 'm3', 'm4', 'x'].map(read),
  // The same value with a higher timestamp replaces the entry.
  merge(['m1', entry(1, 6, 'n2')]),
  read('m1'),
  // Timestamps must be compared numerically, at full precision.
  merge(['ts', { value: 'nine', ts: 9, node: 'n2' }]),
  merge(['ts', { value: 'eight', ts: 10, node: 'n2' }]),
  merge(['ts', { value: 'later', ts: 10.000001, node: 'n2' }]),
  merge(['ts', { value: 'not yet', ts: 10.0000005, node: 'n2' }]),
  read('ts'),
  // 0 is a valid timestamp.
  merge(
    ['zero', { value: 'first', ts: 0, node: 'n4' }],
    ['__proto__', entry('merged', future, 'n3')],
    ['', entry(0, future, 'n3')],
  ),
  ...['zero', '__proto__', '', 'constructor'].map(read),
  merge(['zero', { value: 'second', ts: 0, node: 'n5' }]),
  merge(['zero', { value: 'a', ts: 0, node: 'n3' }]),
  read('zero'),
  ...['__proto__', '', 'zero'].flatMap((key) => [write(key, null), read(key)]),
]

/** Each pair is newer than the last, so all of them can share a key. */
function drawTiedPairs(rng: Rng): Json[][] {
  const nodes = ['n1', 'n2', 'n3', 'n8', 'n9', 'n10', 'n11', 'n20', 'n100']
  // Mixed types, to catch programs that break ties by value instead of node ID.
  const values = ['z', 'a', '', '10', -1, 0, 9, 10, 0.5, [], [9], false, null, true, {}, { a: 3, b: 1 }]
  return times(12, (index) => {
    const [firstNode = '', secondNode = ''] = toShuffled(rng, nodes)
    const [first = 0, second = 1] = toShuffled<Json>(rng, values)
    return [entry(first, 10 + index, firstNode), entry(second, 10 + index, secondNode)]
  })
}

const falsyValues: Json[] = [null, false, 0, '']

/** A value that contains the number, so that a report can trace it through messages. */
const wrapNumber = (number: number, index: number) =>
  [number, `text ${number}`, { number, of: null }, [number]][index % 4] as Json

/** Distinct values, so that checks can identify an entry by its value. */
function drawValues(rng: Rng, count: number): Json[] {
  const truthy = randomDistinctValues(rng, count - falsyValues.length).map(wrapNumber)
  return toShuffled(rng, [...falsyValues, ...truthy])
}

/** Consecutive merges of different keys become one batch if they share a node and a millisecond. */
function addMerge(requests: ClientRequest[], at: number, node: string, key: string, merged: Json) {
  const last = requests.at(-1)
  const batch = last?.at === at && last.node === node ? Object.entries(last.body.entries ?? {}) : []
  const joinsBatch = batch.length > 0 && batch.every(([other]) => other !== key)
  if (joinsBatch) requests.pop()
  requests.push({ at, node, ...merge(...(joinsBatch ? batch : []), [key, merged]) })
}

/** Merged entries are old, current or far ahead. After a "tie", another entry with the same ts arrives a little later. */
function planGenerated(rng: Rng, swarm: Swarm) {
  const { nodes, endsAt } = swarm
  const { slots, observedKeys, isScripted } = drawKeySlots(rng, swarm, { keys: ['x', 'y', 'z', 'w'] })
  const drawType = drawOperationMix(rng, ['write', 'write', 'write and read', 'merge', 'tie', 'tie'] as const)
  const fixedTs = rng() < 0.5 ? randInt(rng, past, future) : undefined
  // Each merged entry has its own writer outside the cluster, because two entries must not share both a ts and a node.
  const outsiders = times(2 * slots.length + 10, (index) => `n${nodes.length + 1 + index}`)
  const writers = pickRandom(rng, [toShuffled(rng, outsiders), outsiders.toSorted()])
  const requests: ClientRequest[] = []
  for (const { at, node, key, value } of slots) {
    const type = isScripted ? 'write' : drawType()
    const ts = (swarm.epochMs - epochMs) / 1000 + (fixedTs ?? at / 1000 + pickRandom(rng, [-60, 0, 60]))
    const drawEntry = (value: Json) => entry(value, ts, writers.shift() as string)
    if (type === 'merge' || type === 'tie') addMerge(requests, at, node, key, drawEntry(value))
    else requests.push({ at, node, ...write(key, value) })
    if (type === 'write and read') requests.push({ at, node, ...read(key) })
    if (type === 'tie')
      addMerge(
        requests,
        at + randInt(rng, 1, 1500),
        pickRandom(rng, nodes),
        key,
        drawEntry(randomDistinctValues(rng, 1)[0] as number),
      )
  }
  requests.sort((a, b) => a.at - b.at)
  return planCluster({ nodes, requests, faults: swarm.network.faults, faultFreeAt: endsAt }, observedKeys)
}

/** y has the highest timestamp throughout, so the store's latest timestamp never reveals a change. */
const lastMerge = lastMergeScenario(
  (setup) => planCluster(setup, ['x', 'z']),
  merge(['x', entry(1111, -3, 'n4')], ['y', entry(2222, 0, 'n3')]).body,
  [
    // A newer entry, followed by one that changes nothing.
    { merge: merge(['x', entry(3333, -2, 'n4')], ['y', entry(2222, 0, 'n3')]).body },
    // The same value with a higher timestamp.
    { merge: merge(['x', entry(1111, -2, 'n4')]).body },
    // A tie that the node ID wins.
    { merge: merge(['x', entry(3333, -3, 'n6')]).body },
    // Only the node ID changes. The probe beats the old entry, but not the new one.
    { merge: merge(['x', entry(1111, -3, 'n6')]).body, probe: merge(['x', entry(3333, -3, 'n5')]).body },
    // A new key with an old timestamp.
    { merge: merge(['z', entry(3333, past, 'n5')]).body },
  ],
)

export const scenarios: Scenario[] = [
  {
    name: 'script',
    title: 'One node handles a sequence of writes, reads and merges.',
    plan: () => planIsolated([script], ['x', 't'], 2000),
  },
  {
    name: 'clock-jump',
    title: 'One node whose clock jumps back between two writes to the same key.',
    plan(rng) {
      const requests = [
        { ...write('x', 'before'), at: 1000 },
        { ...write('x', 'after'), at: 1500 },
        read('x'),
        write('x', 'after that'),
        read('x'),
        write('y', 'new'),
        merge(['x', entry('ahead', 60, 'n9')]),
        write('x', 'last'),
        read('x'),
      ]
      const draft = planIsolated([requests], ['x', 'y'], 2500)
      draft.faults.push({ kind: 'clock-step', node: 'n1', at: 1200, stepMs: -randInt(rng, 1000, 5000) })
      return draft
    },
  },
  {
    name: 'merge-orders',
    title: 'Two isolated nodes merge pairs of entries, most of them tied, in opposite orders.',
    plan(rng) {
      // Tells a store that ignores timestamps from one that only lacks a tie-breaker.
      const untied = [entry('older', 50, 'n9'), entry('newer', 51, 'n2')]
      const pairs = [...drawTiedPairs(rng), untied].map((pair) => toShuffled(rng, pair))
      const mergeAndRead = (pair: Json[]) => [...pair.map((item) => merge(['x', item])), read('x')]
      const reversed = pairs.map((pair) => pair.toReversed())
      return planIsolated([pairs.flatMap(mergeAndRead), reversed.flatMap(mergeAndRead)], ['x'], 2500)
    },
  },
  {
    name: 'tie',
    title: 'Two nodes accept different writes to the same key in the same millisecond.',
    plan() {
      const requests = [
        { at: 100, node: 'n1', ...write('x', 'green') },
        { at: 100, node: 'n2', ...write('x', 'blue') },
      ]
      return planCluster({ nodes: nodeIds(2), requests }, ['x'])
    },
  },
  {
    name: 'slow-clock',
    title: 'A node with a slow clock overwrites entries from a node with a fast clock.',
    plan(rng) {
      const [fast = '', slow = ''] = toShuffled(rng, nodeIds(2))
      const values = randomDistinctValues(rng, 2 * keys.length)
      const overwriteAt = 500 + convergeWithinMs + 200
      return planCluster({
        nodes: nodeIds(2),
        requests: keys.flatMap((key, index) => [
          { at: 500, node: fast, ...write(key, values[index] ?? 0) },
          { at: overwriteAt + 10 * index, node: slow, ...write(key, values[index + keys.length] ?? 1) },
        ]),
        faults: [{ kind: 'clock-step', node: slow, at: 2000, stepMs: -5000 }],
        skew: { [fast]: maxSkewMs, [slow]: -maxSkewMs },
      })
    },
  },
  {
    name: 'partition',
    title: 'Five nodes with clock skew, partitioned for 5 s while both sides accept writes.',
    plan(rng) {
      const nodes = nodeIds(5)
      const links = partitionInHalf(toShuffled(rng, nodes))
      const from = randInt(rng, 1000, 1499)
      const requests = drawValues(rng, 24).map((value, index) => ({
        at: 100 + 240 * index,
        node: pickRandom(rng, nodes),
        ...write(keys[index % keys.length] as string, value),
      }))
      const skew = Object.fromEntries(nodes.map((node) => [node, randInt(rng, -maxSkewMs, maxSkewMs)]))
      return planCluster({ nodes, requests, faults: [partition('halves', from, from + 5000, links)], skew })
    },
  },
  ...twoReplicaScenarios('store', ({ nodes, writes, keys }) =>
    planCluster({ nodes, requests: toWriteRequests('write', writes) }, keys),
  ),
  lastMerge,
  lateAckScenario(({ nodes, writes, keys, faults }) =>
    planCluster({ nodes, faults, requests: toWriteRequests('write', writes) }, keys),
  ),
  generatedScenario({
    runs: replaceShapes(standardRuns, { large: 'largest', shortBacklog: 'hotItems' }),
    faultModel: {
      ...replicaFaultModel,
      maxRequests: 300,
      valueDeadlineMs: convergeWithinMs,
      reorder: { probability: 0.2, maxDelayMs: 300 },
      clockSkewMs: { min: -maxSkewMs, max: maxSkewMs },
      clockStepMs,
    },
    workload: planGenerated,
    extraFaults: (_, swarm) => stepHotClock(swarm, clockStepMs.min),
  }),
]

/** Low timestamps, such as 9 and 10, test numeric comparison and aren't dates, so they stay. */
export function shiftTimestamps(request: Body, byMs: number): Body {
  const seconds = byMs / 1000
  return JSON.parse(JSON.stringify(request), (field, value) =>
    field === 'ts' && typeof value === 'number' && value > 1e9 ? Number((value + seconds).toFixed(6)) : value,
  )
}

export const limitRuns: LimitRuns = {
  ...createLimitRuns({
    judgedAs: 'generated',
    hasPartitions: true,
    canRunAlone: true,
    plan: ({ nodes, writes, faults }) =>
      planCluster({ nodes, faults, requests: toWriteRequests('write', writes) }, sampleKeys(writes)),
  }),
  'timestamp-range': {
    judgedAs: 'generated',
    plan(seconds, rng) {
      // A negative timestamp would be before the Unix epoch.
      const pastSeconds = Math.min(seconds, epochMs / 1000 - 1)
      const [ahead = 0, behind = 0, later = 0] = randomDistinctValues(rng, 3)
      const requests = [
        {
          at: 100,
          node: 'n1',
          ...merge(['x', entry(ahead, seconds, 'n3')], ['y', entry(behind, -pastSeconds, 'n3')]),
        },
        { at: 200 + convergeWithinMs, node: 'n2', ...write('x', later) },
      ]
      return planCluster({ nodes: nodeIds(2), requests }, ['x', 'y'])
    },
  },
}
