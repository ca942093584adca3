import { groupBy } from '../../common/collections.ts'
import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body, Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import { type ClientRequest, definePlans } from './define-plans.ts'
import type { Range } from './fault-model.ts'
import { generatedScenario, type Swarm } from './generated.ts'
import { replicaCaps, replicaDefaults, replicaFaultModel } from './replicas.ts'
import { drawOperationMix, type RequestSlot } from './request-slots.ts'
import { basicRuns, replaceShapes } from './run-shapes.ts'
import { drawLogUniform, pickRandom, randInt, randomDistinctValues, times, toShuffled } from './sampling.ts'

type SetScenarioSpec = {
  contract: Contract
  /** Defaults to 25. */
  maxNodes?: number
  clockSkewMs?: Range
  /** See `FaultModel`. */
  valueDeadlineMs?: number
  canRemove: boolean
  /** Set if clients can send several updates in one request. */
  buildMerge?(added: Value[], removed: Value[]): Body
}

type ElementUpdate = { at: number; node: string; type: 'add' | 'remove'; element: Value; client?: string }

/** Raises the byte cap, because a correct set may gossip its whole history, with a long unique tag for each add. */
const caps = { ...replicaCaps, bytes: 64_000_000 }

/**
 * The generated runs of a replicated set. Long partitions get their own fault model with small clusters, because a
 * minute of gossip is slow to simulate.
 */
export function generatedSetScenarios(spec: SetScenarioSpec) {
  const { maxNodes = replicaFaultModel.nodes.max, clockSkewMs, valueDeadlineMs } = spec
  const faults = {
    ...replicaFaultModel,
    ...(clockSkewMs && { clockSkewMs }),
    ...(valueDeadlineMs && { valueDeadlineMs }),
  }
  return [
    generatedScenario({
      runs: [...replaceShapes(basicRuns, spec.maxNodes ? { large: 'largest' } : {}), 'lossy', 'dense'],
      faultModel: {
        ...faults,
        nodes: { min: 2, max: maxNodes },
      },
      workload: (rng, swarm) => planUpdates(rng, swarm, spec, 'add'),
    }),
    generatedScenario({
      name: 'generated-long',
      runs: replaceShapes(basicRuns, { steady: 'allSteady' }),
      faultModel: {
        ...faults,
        nodes: { min: 2, max: 3 },
        maxRequests: 160,
        partitions: { durationMs: { min: 15_000, max: 60_000 } },
      },
      workload: (rng, swarm) => planUpdates(rng, swarm, spec, spec.canRemove ? 'remove' : 'add'),
    }),
  ]
}

/**
 * Plans one run's requests. In most runs, each slot becomes a short history of conflicting updates to its element.
 * `heldBack` is the type of update that the fault delays in a run with every kind of value.
 */
function planUpdates(rng: Rng, swarm: Swarm, spec: SetScenarioSpec, heldBack: ElementUpdate['type']) {
  const { contract, canRemove, buildMerge, valueDeadlineMs } = spec
  const { nodes, endsAt, faultFreeAt, purpose, data } = swarm
  const isSteadyLoad = purpose === 'stream' || (purpose === 'recovery' && valueDeadlineMs !== undefined)
  function drawUpdates(): ElementUpdate[] {
    if (data === 'complete') return holdBack(heldBack, swarm)
    if (isSteadyLoad) return toSteadyUpdates(swarm.slots, canRemove)
    const histories = drawHistories(rng, swarm, canRemove)
    return [...histories, ...(canRemove ? drawEnding(rng, histories, swarm) : [])]
  }
  const updates = drawUpdates()
  // A steady load has no merges, because a merge in place of an add would leave a gap in it.
  const requests = toRequests(rng, updates, isSteadyLoad ? undefined : buildMerge)
  if (nodes.includes('n11')) requests.push(...drawIdCollisions(rng, canRemove))
  requests.sort((a, b) => a.at - b.at)
  const readAt = Math.max(endsAt, requests.at(-1)?.at ?? 0) + replicaDefaults.settleMs
  return definePlans({ ...replicaDefaults, contract })({ nodes, requests, caps, faultFreeAt, readAt })
}

/**
 * Requests that expose a program whose IDs join a node and a counter without a separator: "n1" + 11 equals "n11" + 1.
 * Twelve adds on n1 and two on n11 are enough for either order of the numbers, and for counting from 0 or 1.
 */
function drawIdCollisions(rng: Rng, canRemove: boolean): ClientRequest[] {
  const elements = randomDistinctValues(rng, 14)
  const send = (at: number, node: string, type: ElementUpdate['type'], selected: Value[]) =>
    selected.map((element) => ({ at, node, body: { type, element } }))
  return [
    ...send(10, 'n1', 'add', elements.slice(0, 12)),
    ...send(10, 'n11', 'add', elements.slice(12)),
    // n11 removes its elements. If each element has its own tags, only a tombstone reveals that two tags are equal.
    ...(canRemove ? send(15, 'n11', 'remove', elements.slice(12)) : []),
  ]
}

/** The first ID for a client that sends a whole history. It's above those of the clients that send one request. */
const firstNamedClient = 9001

/**
 * Draws a history for each slot: rounds of concurrent updates to its element. A run that already has many slots, such
 * as a backlog, gets short histories.
 */
function drawHistories(rng: Rng, swarm: Swarm, canRemove: boolean): ElementUpdate[] {
  const { nodes, purpose } = swarm
  // Some runs repeat each slot with more elements. They cost little in a small cluster, and each may hit a rare race.
  const copyCount = purpose === 'races' ? pickRandom(rng, [0, 5]) : 0
  const slots = swarm.slots.flatMap((slot) => [
    slot,
    ...randomDistinctValues(rng, copyCount).map((item) => ({ ...slot, item })),
  ])
  const hasManySlots = purpose === 'backlog' || purpose === 'hot-items'
  const followUpCounts = hasManySlots || !canRemove ? [0, 0, 1] : [0, 1, 1, 1, 2, 3]
  const drawFollowUpCount = drawOperationMix(rng, followUpCounts)
  const earlyRemoveShare = pickRandom(rng, [0.05, 0.05, 0.5])
  const drawWriters = (first: string) => {
    const others = toShuffled(rng, nodes).filter((node) => node !== first)
    const otherCount = hasManySlots ? 0 : pickRandom(rng, [0, 1, 1, 2])
    return [first, ...others.slice(0, otherCount)]
  }
  return slots.flatMap((slot, index) => {
    const element = slot.item
    let writers = drawWriters(slot.node)
    // Some histories start with a remove, which is rejected or leaves an early tombstone.
    let type: ElementUpdate['type'] = canRemove && rng() < earlyRemoveShare ? 'remove' : 'add'
    const roundTimes = drawRoundTimes(rng, slot.at, drawFollowUpCount(), swarm)
    // One client sends all the rounds that share a millisecond, because only then do they have a definite order.
    const isSequential = roundTimes[0] === roundTimes[1]
    return roundTimes.flatMap((at) => {
      const round = isSequential
        ? [{ at, node: slot.node, type, element, client: `c${firstNamedClient + index}` }]
        : writers.map((node) => ({ at, node, type, element }))
      // Most rounds reuse writers. A node has certainly observed its own updates, so the outcome stays decidable.
      const changesWriters = rng() < 0.2
      writers = changesWriters
        ? drawWriters(pickRandom(rng, nodes))
        : pickRandom(rng, [writers, writers, writers.slice(0, 1)])
      if (canRemove && rng() < 0.85) type = type === 'add' ? 'remove' : 'add'
      return round
    })
  })
}

/**
 * Sends one update of this type in each slot, for the fault to hold back. An element to remove is added at the start.
 * This tests every kind of value, whereas random histories would remove many values before they spread.
 */
function holdBack(type: ElementUpdate['type'], { slots, requestsFrom }: Swarm): ElementUpdate[] {
  return slots.flatMap(({ at, node, item }): ElementUpdate[] => {
    const add: ElementUpdate = { at, node, type: 'add', element: item }
    if (type === 'add' || at === requestsFrom) return [add]
    const earlyAdd = { ...add, at: requestsFrom }
    return [earlyAdd, { ...add, type }]
  })
}

/**
 * Adds an element in each slot, and removes every fifth one on the same node. A steady load can't use histories,
 * because they move requests and so leave gaps.
 */
function toSteadyUpdates(slots: RequestSlot[], canRemove: boolean): ElementUpdate[] {
  return slots.flatMap(({ at, node, item }, index): ElementUpdate[] => {
    const add: ElementUpdate = { at, node, type: 'add', element: item }
    return canRemove && index % 5 === 0 ? [add, { ...add, at: at + 300, type: 'remove' }] : [add]
  })
}

/** The delay before a history's next round: from less than a network delay to a few rounds of gossip. */
const followUpMs = { min: 2, max: 600 }

const toNextSecond = (at: number) => Math.ceil(at / 1000) * 1000

/** The times of a history's first round and its follow-ups. */
function drawRoundTimes(
  rng: Rng,
  slotAt: number,
  followUpCount: number,
  { phases, endsAt }: Swarm,
): number[] {
  if (followUpCount === 0) return [slotAt]
  const timing = pickRandom(rng, [
    'starts early',
    'starts early',
    'races gossip',
    'races gossip',
    'starts at slot',
    'one millisecond',
  ])
  if (timing === 'one millisecond') return times(followUpCount + 1, () => slotAt)
  if (timing === 'races gossip') {
    // Most programs gossip on each whole second, so updates on both sides of one race with messages in flight.
    // A partition would drop those messages, so most races follow the last fault.
    const second = toNextSecond(pickRandom(rng, [slotAt, endsAt + 50, endsAt + 50]))
    const followUps = times(followUpCount, (round) => second + 1000 * round + randInt(rng, 1, 4))
    return [second - randInt(rng, 1, 40), ...followUps]
  }
  // An early update comes at most halfway to the first fault, so it has usually reached every node by that fault.
  const halfwayToFault = Math.floor((phases[0]?.from ?? 0) / 2)
  const earlyAt = randInt(rng, 20, Math.min(slotAt, halfwayToFault))
  const rounds = timing === 'starts early' ? [earlyAt, slotAt] : [slotAt]
  while (rounds.length <= followUpCount) {
    const previous = rounds.at(-1) as number
    const nextPhaseAt = phases.find(({ from }) => from > previous)?.from ?? previous
    rounds.push(pickRandom(rng, [previous, nextPhaseAt]) + drawLogUniform(rng, followUpMs))
  }
  return rounds
}

/** After the other updates, some runs remove every element, and some add removed elements again on any node. */
function drawEnding(rng: Rng, updates: ElementUpdate[], { nodes, endsAt, purpose }: Swarm): ElementUpdate[] {
  // Only runs that look for races or conflicts get an ending, because it can hide the outcome of earlier updates.
  // A grading has only a few large runs, and needs the outcomes of all of them.
  if (purpose !== 'races' && purpose !== 'conflicts') return []
  const undone = pickRandom(rng, ['add', 'remove', 'nothing'])
  // Most re-adds wait for the convergence deadline. Only then do they show whether a tombstone has reached a node
  // that never had the element.
  const waitsForDeadline = undone === 'remove' && rng() < 0.75
  const quietMs = waitsForDeadline ? replicaDefaults.settleMs : randInt(rng, 100, 1500)
  const at = Math.max(endsAt, ...updates.map(({ at }) => at)) + quietMs
  const selected = updates.filter(({ type }) => type === undone && (type === 'add' || rng() < 0.5))
  const distinct = new Map(selected.map((update) => [JSON.stringify([update.node, update.element]), update]))
  return [...distinct.values()].map(({ node, element }) =>
    undone === 'add'
      ? { at, node, type: 'remove', element }
      : { at, node: pickRandom(rng, nodes), type: 'add', element },
  )
}

/** Some runs send updates as merges. One merge then carries all of those that share a node and a millisecond. */
function toRequests(
  rng: Rng,
  updates: ElementUpdate[],
  buildMerge: SetScenarioSpec['buildMerge'],
): ClientRequest[] {
  const drawIsMerged = drawOperationMix(rng, [false, false, true])
  const merged: ElementUpdate[] = []
  const requests: ClientRequest[] = []
  for (const update of updates) {
    const { at, node, type, element, client } = update
    if (buildMerge && drawIsMerged()) merged.push(update)
    else requests.push({ at, node, ...(client && { client }), body: { type, element } })
  }
  for (const batch of groupBy(merged, ({ at, node }) => `${at} ${node}`).values()) {
    const { at, node } = batch[0]
    const select = (wanted: string) =>
      batch.flatMap(({ type, element }) => (type === wanted ? [element] : []))
    if (buildMerge) requests.push({ at, node, body: buildMerge(select('add'), select('remove')) })
  }
  return requests
}
