import type { Rng } from '../../simulator/random.ts'
import { originalCount } from './data.ts'
import type { FaultModel } from './fault-model.ts'
import type { FaultPhase, FaultSchedule } from './fault-schedule.ts'
import { drawLogUniform, pickRandom, randInt, randomDistinctValues, times, toShuffled } from './sampling.ts'
import type { SwarmSize } from './swarm-size.ts'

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

/** Draws how requests are timed, where they go and how often they collide, and then the slots, in time order. */
export function drawRequestSlots(
  model: FaultModel,
  rng: Rng,
  schedule: FaultSchedule,
  size: SwarmSize,
): RequestSlot[] {
  const { requests } = size
  if (size.kind === 'steady') return drawSteadySlots(model, rng, schedule, size)
  if (size.kind === 'lossy') return drawInterleavedSlots(rng, schedule, requests)
  if (size.hasBusyNode) return drawBusyNodeSlots(rng, schedule, requests)
  if (size.data === 'complete') return drawCompleteDataSlots(rng, schedule, requests)
  const isDeep = size.kind === 'deep'
  // Fewer instants than requests make bursts within one millisecond.
  const instantCount = pickRandom(rng, [1, 2, 3, Math.ceil(requests / 3), requests, requests])
  // A deep run builds a backlog during its fault.
  const instants = times(instantCount, () => drawInstant(rng, schedule, isDeep ? 0 : 0.2))
  const writerCount =
    size.kind === 'wide' ? Infinity : pickRandom(rng, isDeep ? [1, 1, 1, 2] : [1, 2, Infinity, Infinity])
  const preference = toShuffled(rng, schedule.nodes)
  const itemCount = isDeep
    ? size.isHot
      ? 2
      : requests
    : pickRandom(rng, [1, 2, 3, requests, requests, requests])
  const items = randomDistinctValues(rng, Math.min(itemCount, requests) + requests)
  const values = items.splice(-requests)
  const slots = values.map((value, index) => {
    const { at, nodes } = instants[index % instants.length] as Instant
    const writers = preference.filter((node) => nodes.includes(node)).slice(0, writerCount)
    const item = items.length === requests ? (items[index] as number) : pickRandom(rng, items)
    return { at, node: pickRandom(rng, writers), item, value }
  })
  const shaped = isDeep && !size.isHot ? drawBurstAndHotItem(rng, schedule, slots) : slots
  return shaped.sort((a, b) => a.at - b.at)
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

/** A busy node is never idle for long, so a timer that each request resets never fires. */
function drawSteadySlots(
  model: FaultModel,
  rng: Rng,
  { phases, endsAt }: FaultSchedule,
  size: SwarmSize,
): RequestSlot[] {
  const phase = phases[0] as FaultPhase
  const writers = size.isEveryNodeBusy ? phase.liveNodes : [pickRandom(rng, findAffectedNodes(phase))]
  const from = size.isEveryNodeBusy ? Math.max(phase.from, phase.to - everyNodeLeadMs) : phase.from
  const starvingCount = writers.length * Math.ceil((endsAt - from) / starvingIntervalMs)
  const count =
    model.valueDeadlineMs === undefined
      ? size.requests
      : Math.min(starvingCount, model.maxRequests ?? Infinity)
  const load = times(count, (index) => ({
    at: from + Math.floor(((index + 0.5) * (endsAt - from)) / count),
    node: writers[index % writers.length] as string,
  }))
  // These leave every node, including a busy one, with an old value to catch up on.
  const backlog =
    model.valueDeadlineMs === undefined ? [] : phase.liveNodes.map((node) => ({ at: phase.from + 1, node }))
  const requests = [...backlog, ...load]
  return randomDistinctValues(rng, requests.length).map((value, index) => ({
    ...(requests[index] as (typeof requests)[number]),
    item: value,
    value,
  }))
}

/** Writes land in the middle of each repair, so the replicas' logs differ in both order and length. */
function drawInterleavedSlots(rng: Rng, { phases }: FaultSchedule, count: number): RequestSlot[] {
  const { from, to, liveNodes } = phases[0] as FaultPhase
  return randomDistinctValues(rng, count)
    .map((value) => ({
      at: randInt(rng, from + 1, to - 1),
      node: pickRandom(rng, liveNodes),
      item: value,
      value,
    }))
    .sort((a, b) => a.at - b.at)
}

/** The fault holds back every value but the first few, so each kind of value goes through the program's repair. */
function drawCompleteDataSlots(
  rng: Rng,
  { phases, requestsFrom }: FaultSchedule,
  count: number,
): RequestSlot[] {
  const phase = phases[0] as FaultPhase
  const { from, to } = phase
  const node = pickRandom(rng, findAffectedNodes(phase))
  return randomDistinctValues(rng, count).map((value, index) => {
    const at = index < originalCount ? requestsFrom : from + Math.ceil((index * (to - from)) / (5 * count))
    return { at, node, item: value, value }
  })
}

function drawBusyNodeSlots(rng: Rng, schedule: FaultSchedule, count: number): RequestSlot[] {
  return randomDistinctValues(rng, count)
    .map((value, index) => {
      const { at, nodes } = drawInstant(rng, schedule, 0.2)
      return { at, node: (nodes[index] ?? nodes[0]) as string, item: value, value }
    })
    .sort((a, b) => a.at - b.at)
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
