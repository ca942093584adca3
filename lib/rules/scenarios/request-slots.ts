import type { Rng } from '../../simulator/random.ts'
import type { Latency } from '../../simulator/trace/plan.ts'
import { originalCount } from './data.ts'
import { type FaultModel, getMaxRequests } from './fault-model.ts'
import type { FaultPhase, FaultSchedule } from './fault-schedule.ts'
import { drawLogUniform, pickRandom, randInt, randomDistinctValues, times, toShuffled } from './sampling.ts'

/** A client request before a task gives it a body. Its node is neither paused nor down at that time. */
export type RequestSlot = {
  at: number
  node: string
  /** The element or key that the request is about. Some runs give many slots the same item. */
  item: number
  /** Unique in the run. */
  value: number
}

type Instant = { at: number; nodes: string[] }

/** Draws a run's slots, in any order. `count` was drawn from the shape's `requests`. */
export type DrawSlots = (rng: Rng, schedule: FaultSchedule, count: number, model: FaultModel) => RequestSlot[]

export const drawScatteredSlots: DrawSlots = (rng, schedule, count) =>
  scatter(rng, schedule, count, { earlyShare: 0.2, writerCounts: [1, 2, Infinity, Infinity] })

export const drawSlotsOnAnyNode: DrawSlots = (rng, schedule, count) =>
  scatter(rng, schedule, count, { earlyShare: 0.2 })

const duringFault = { earlyShare: 0, writerCounts: [1, 1, 1, 2] }

export const drawBacklogSlots: DrawSlots = (rng, schedule, count) =>
  drawBurstAndHotItem(rng, schedule, scatter(rng, schedule, count, { ...duringFault, itemCount: count }))

export const drawHotSlots: DrawSlots = (rng, schedule, count) =>
  scatter(rng, schedule, count, { ...duringFault, itemCount: 2 })

type ScatterOptions = {
  /** The probability that a request precedes the first phase. */
  earlyShare: number
  /** One of these limits how many nodes get requests. */
  writerCounts?: number[]
  /** By default, half of the runs have three items or fewer. */
  itemCount?: number
}

/** Draws how requests are timed, where they go and how often they collide, and then the slots. */
function scatter(
  rng: Rng,
  schedule: FaultSchedule,
  requests: number,
  options: ScatterOptions,
): RequestSlot[] {
  // Fewer instants than requests make bursts within one millisecond.
  const instantCount = pickRandom(rng, [1, 2, 3, Math.ceil(requests / 3), requests, requests])
  const instants = times(instantCount, () => drawInstant(rng, schedule, options.earlyShare))
  const writerCount = options.writerCounts ? pickRandom(rng, options.writerCounts) : Infinity
  const preference = toShuffled(rng, schedule.nodes)
  const itemCount = options.itemCount ?? pickRandom(rng, [1, 2, 3, requests, requests, requests])
  const items = randomDistinctValues(rng, Math.min(itemCount, requests) + requests)
  const values = items.splice(-requests)
  return values.map((value, index) => {
    const { at, nodes } = instants[index % instants.length] as Instant
    const writers = preference.filter((node) => nodes.includes(node)).slice(0, writerCount)
    const item = items.length === requests ? (items[index] as number) : pickRandom(rng, items)
    return { at, node: pickRandom(rng, writers), item, value }
  })
}

/** The live nodes whose messages the fault hits. That excludes the receiving side of a one-way partition. */
function findAffectedNodes({ fault, liveNodes }: FaultPhase): string[] {
  if (fault?.kind !== 'partition') return liveNodes
  return liveNodes.filter((node) => fault.links.some(({ from }) => from.includes(node)))
}

/** Overflows a batch or a counter that is sized for 32 updates. */
const burstSize = 36

/** Turns some slots into a burst of distinct items, and as many into rapid updates of one item, early in the fault. */
function drawBurstAndHotItem(rng: Rng, { phases }: FaultSchedule, slots: RequestSlot[]): RequestSlot[] {
  const phase = phases[0] as FaultPhase
  const { node: writer, item } = slots[0] as RequestSlot
  const affected = findAffectedNodes(phase)
  const node = affected.includes(writer) ? writer : pickRandom(rng, affected)
  const count = Math.min(burstSize, Math.floor(slots.length / 3))
  const at = phase.from + Math.ceil((phase.to - phase.from) / 5)
  return slots.map((slot, index) => {
    if (index < count) return { ...slot, at: Math.min(at + index, phase.to - 1), node, item }
    return index < 2 * count ? { ...slot, at, node } : slot
  })
}

/** Even with jitter, a busy node never has 100 ms without a request. */
const starvingIntervalMs = 80
/** A load on every node is expensive, so it starts only this long before the fault ends. */
const everyNodeLeadMs = 1000

export const drawSteadySlots: DrawSlots = (rng, schedule, count, model) => {
  const phase = schedule.phases[0] as FaultPhase
  return keepBusy([pickRandom(rng, findAffectedNodes(phase))], phase.from)(rng, schedule, count, model)
}

export const drawSteadySlotsOnAllNodes: DrawSlots = (rng, schedule, count, model) => {
  const { from, to, liveNodes } = schedule.phases[0] as FaultPhase
  return keepBusy(liveNodes, Math.max(from, to - everyNodeLeadMs))(rng, schedule, count, model)
}

/** A busy node is never idle for long, so a timer that each request resets never fires. */
const keepBusy =
  (writers: string[], from: number): DrawSlots =>
  (rng, { phases, endsAt }, requests, model) => {
    const phase = phases[0] as FaultPhase
    const starvingCount = writers.length * Math.ceil((endsAt - from) / starvingIntervalMs)
    const count =
      model.valueDeadlineMs === undefined ? requests : Math.min(starvingCount, model.maxRequests ?? Infinity)
    // These leave every node, including a busy one, with an old value to catch up on.
    const backlog =
      model.valueDeadlineMs === undefined ? [] : phase.liveNodes.map((node) => ({ at: phase.from + 1, node }))
    return addDistinctItems(rng, [...backlog, ...spaceEvenly(writers, from, endsAt, count)])
  }

/** Each node gets five requests in the time of four round trips. */
export const drawDenseSlots: DrawSlots = (rng, { nodes, phases, endsAt, network }) => {
  const { from } = phases[0] as FaultPhase
  const intervalMs = Math.max(1, 0.8 * 2 * getTypicalLatencyMs(network.latency))
  const count = nodes.length * Math.ceil((endsAt - from) / intervalMs)
  return addDistinctItems(rng, spaceEvenly(nodes, from, endsAt, count))
}

function getTypicalLatencyMs(latency: Latency): number {
  switch (latency.kind) {
    case 'constant':
      return latency.ms
    case 'uniform':
      return (latency.min + latency.max) / 2
    case 'exponential':
      return latency.mean
  }
}

/** The first requests come as early as they may, so that they have spread before a node crashes. */
export const drawSlotsAroundFaults: DrawSlots = (rng, { nodes, phases, requestsFrom }) =>
  addDistinctItems(rng, [
    ...nodes.map((node) => ({ at: requestsFrom, node })),
    ...phases.flatMap(({ from, to, liveNodes }) => spaceEvenly(liveNodes, from, to, 2 * liveNodes.length)),
  ])

type Arrival = Pick<RequestSlot, 'at' | 'node'>

/** The nodes take turns. */
function spaceEvenly(nodes: string[], from: number, to: number, count: number): Arrival[] {
  return times(count, (index) => ({
    at: from + Math.floor(((index + 0.5) * (to - from)) / count),
    node: nodes[index % nodes.length] as string,
  }))
}

function addDistinctItems(rng: Rng, arrivals: Arrival[]): RequestSlot[] {
  return randomDistinctValues(rng, arrivals.length).map((value, index) => ({
    ...(arrivals[index] as Arrival),
    item: value,
    value,
  }))
}

/** Writes land in the middle of each repair, so the replicas' logs differ in both order and length. */
export const drawInterleavedSlots: DrawSlots = (rng, { phases }, count) => {
  const { from, to, liveNodes } = phases[0] as FaultPhase
  return randomDistinctValues(rng, count).map((value) => ({
    at: randInt(rng, from + 1, to - 1),
    node: pickRandom(rng, liveNodes),
    item: value,
    value,
  }))
}

/** The fault holds back every value but the first few, so each kind of value goes through the program's repair. */
export const drawHeldBackSlots: DrawSlots = (rng, { phases, requestsFrom }, count) => {
  const phase = phases[0] as FaultPhase
  const { from, to } = phase
  const node = pickRandom(rng, findAffectedNodes(phase))
  return randomDistinctValues(rng, count).map((value, index) => {
    const at = index < originalCount ? requestsFrom : from + Math.ceil((index * (to - from)) / (5 * count))
    return { at, node, item: value, value }
  })
}

/** The live nodes get one request each, and the first of them gets the rest. */
export const drawBusyNodeSlots: DrawSlots = (rng, schedule, _, model) => {
  const count = Math.min(getMaxRequests(model), schedule.nodes.length + 12)
  return randomDistinctValues(rng, count).map((value, index) => {
    const { at, nodes } = drawInstant(rng, schedule, 0.2)
    return { at, node: (nodes[index] ?? nodes[0]) as string, item: value, value }
  })
}

/** Before the first phase, or in a phase. Races are likeliest just after a fault starts, and just before it ends. */
function drawInstant(rng: Rng, { nodes, phases, requestsFrom }: FaultSchedule, earlyShare: number): Instant {
  const firstAt = phases[0]?.from ?? 0
  if (rng() < earlyShare && firstAt > requestsFrom)
    return { at: randInt(rng, requestsFrom, firstAt - 1), nodes }
  const { from, to, liveNodes }: FaultPhase = pickRandom(rng, phases)
  const margin = drawLogUniform(rng, { min: 1, max: Math.max(1, Math.min(300, (to - from) / 3)) })
  return {
    at: pickRandom(rng, [from + margin, randInt(rng, from + 1, to - 1), to - margin]),
    nodes: liveNodes,
  }
}

/** Returns a sampler of these operations. Each run omits some of them, and weights the others differently. */
export function drawOperationMix<Operation>(rng: Rng, operations: readonly Operation[]): () => Operation {
  const enabled = toShuffled(rng, operations).slice(0, randInt(rng, 1, operations.length))
  const weighted = enabled.flatMap((operation) => times(pickRandom(rng, [1, 1, 4]), () => operation))
  return () => pickRandom(rng, weighted)
}
