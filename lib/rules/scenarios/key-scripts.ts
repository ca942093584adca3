// The generated store runs whose writes are arranged around the fault. Random writes would rarely line up like this, and
// would overwrite the evidence if they did.
import type { Json } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { Fault } from '../../simulator/trace/plan.ts'
import { drawKeys, drawOverwrites, drawValues, originalCount } from './data.ts'
import type { FaultPhase } from './fault-schedule.ts'
import type { Swarm } from './generated.ts'
import { randInt, randomDistinctValues, times } from './sampling.ts'

/** A write to a key-value store, before a task gives it a body. */
export type KeySlot = { at: number; node: string; key: string; value: Json }

/** The first fault's interval, a `writer`, and a `peer` that the writer can't reach during it. */
function describeFault({ phases, nodes }: Swarm) {
  const { from, to, fault } = phases[0] as FaultPhase
  const link = fault?.kind === 'partition' ? fault.links[0] : undefined
  return {
    from,
    to,
    writer: (link?.from[0] ?? nodes[0]) as string,
    peer: (link?.to[0] ?? nodes[1]) as string,
  }
}

export function addDistinctValues(rng: Rng, writes: Omit<KeySlot, 'value'>[]): KeySlot[] {
  const values = randomDistinctValues(rng, writes.length)
  return writes.map((write, index) => ({ ...write, value: values[index] as number }))
}

/** Every kind of key, value and overwrite. Each gets its own key, so that the final state shows all of them. */
export function drawCompleteWrites(rng: Rng, swarm: Swarm): KeySlot[] {
  const { from, to, writer, peer } = describeFault(swarm)
  const early = swarm.requestsFrom
  const drawTime = () => randInt(rng, from + 1, from + Math.ceil((to - from) / 5))
  const keys = drawKeys(rng, 'complete')
  const entries = drawValues(rng, 'complete').map((value, index) => ({
    at: index < originalCount ? early : drawTime(),
    node: writer,
    key: keys[index] ?? `key ${index + 1}`,
    value,
  }))
  // Both sides overwrite, so that the new values travel both in an eager push and in a repair.
  const overwrites = [writer, peer]
    .flatMap((node) => drawOverwrites(rng).map((values) => ({ node, values })))
    .flatMap(({ node, values }, index) =>
      values.map((value, position) => ({
        at: position === 0 ? early : drawTime(),
        node,
        key: `item ${index + 1}`,
        value,
      })),
    )
  const [restored = 0, interim = 0, shared = 0] = randomDistinctValues(rng, 3)
  const repeats = [
    { at: early, node: writer, key: 'again', value: restored },
    { at: from + 1, node: peer, key: 'again', value: interim },
    { at: to - 1, node: writer, key: 'again', value: restored },
    ...[writer, peer].map((node) => ({ at: drawTime(), node, key: 'same', value: shared })),
  ]
  return [...overwrites, ...entries, ...repeats].sort((a, b) => a.at - b.at)
}

/**
 * One key gets just under 256 writes, which spread, and then a few more during the fault. A counter of up to 8 bits then
 * ends below the count that the peers have seen. The other key gets a burst during the fault, over a peer's write.
 */
export function drawHotWrites(
  rng: Rng,
  swarm: Swarm,
  [first = '', second = '']: string[],
  burstSize: number,
) {
  const { from, writer, peer } = describeFault(swarm)
  const early = swarm.requestsFrom
  const burst = (count: number, at: number, key: string) => times(count, () => ({ at, node: writer, key }))
  return addDistinctValues(rng, [
    { at: early, node: writer, key: first },
    { at: early, node: peer, key: second },
    ...burst(253, early + 10, first),
    ...burst(5, from + 10, first),
    ...burst(burstSize, from + 20, second),
  ])
}

/** For `extraFaults`, if clocks can jump back: puts a hot run's writer behind the first writes, until its bursts are over. */
export function stepHotClock(swarm: Swarm, stepMs: number): Fault[] {
  if (swarm.purpose !== 'hot-items') return []
  return [{ kind: 'clock-step', node: describeFault(swarm).writer, at: swarm.requestsFrom + 5, stepMs }]
}

/** One key stays busy. The others get no writes after the fault, so they must converge under load. */
export function drawSteadyWrites(rng: Rng, swarm: Swarm, [busy = '', ...quiet]: string[]): KeySlot[] {
  const { from, to } = describeFault(swarm)
  const getKey = (at: number, index: number) => {
    // No later write may replace a node's first one, which it gets as the fault starts.
    if (at === from + 1) return `key ${index + 1}`
    return at < to ? (quiet[index % quiet.length] as string) : busy
  }
  return addDistinctValues(
    rng,
    swarm.slots.map(({ at, node }, index) => ({ at, node, key: getKey(at, index) })),
  )
}
