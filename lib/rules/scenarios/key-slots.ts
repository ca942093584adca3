import type { Json } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import { drawKeys, drawOverwrites, drawValues } from './data.ts'
import type { Swarm } from './generated.ts'
import { sampleKeys } from './key-reads.ts'
import {
  addDistinctValues,
  drawCompleteWrites,
  drawHotWrites,
  drawSteadyWrites,
  type KeySlot,
} from './key-scripts.ts'
import { drawOperationMix } from './request-slots.ts'
import type { LoadPurpose } from './run-shape.ts'
import { pickRandom, randomDistinctValues, toShuffled } from './sampling.ts'

type KeySlotSpec = {
  /** The keys of a run with plain data. Only backlogs, streams and runs with complete data have more keys than these. */
  keys: readonly string[]
  /** Limits random writes. Set it if a correct program's work grows faster than the number of writes to one key. */
  maxPerKey?: number
  /** How many writes a hot key gets within one millisecond of a fault. */
  burstSize?: number
}

/** How many other nodes may write a slot's key in the same millisecond. */
const rivalCounts: Record<LoadPurpose, number[]> = {
  races: [0, 0, 1, 2],
  conflicts: [0, 0, 1, 2],
  ties: [1, 2, 5],
  backlog: [0],
  'hot-items': [0],
  recovery: [0],
  stream: [0],
}

/** With few keys, a later write would hide one that was never delivered. */
const hasManyKeys = (purpose: LoadPurpose) => purpose === 'backlog' || purpose === 'stream'

/** A wide run tests ties. Just after another write, a hybrid clock may run ahead, and a check can't tell which write should win. */
const minTieGapMs = 30

/**
 * Turns a run's slots into writes, in time order. If `isScripted` is set, the task must send each as an ordinary write
 * that replaces its node's value.
 */
export function drawKeySlots(rng: Rng, swarm: Swarm, spec: KeySlotSpec) {
  const { keys, maxPerKey = Infinity, burstSize = 40 } = spec
  const { purpose, data } = swarm
  const describe = (slots: KeySlot[], isScripted: boolean) => ({
    slots,
    isScripted,
    observedKeys: sampleKeys(slots, keys.length),
  })
  if (data === 'complete') return describe(drawCompleteWrites(rng, swarm), true)
  // Small runs are the longest, so they can afford the fewest keys.
  const names = [...drawKeys(rng, data), ...toShuffled(rng, keys)].slice(
    0,
    purpose === 'races' ? 2 : keys.length,
  )
  if (purpose === 'hot-items') return describe(drawHotWrites(rng, swarm, names, burstSize), true)
  if (purpose === 'recovery') return describe(drawSteadyWrites(rng, swarm, names.slice(0, 3)), true)
  return describe(varyValues(rng, swarm, drawRandomWrites(rng, swarm, names, maxPerKey)), false)
}

/** Several nodes may contend for a slot's key in the same millisecond. */
function drawRandomWrites(rng: Rng, swarm: Swarm, names: string[], maxPerKey: number): KeySlot[] {
  const { nodes, purpose } = swarm
  const items = [...new Set(swarm.slots.map(({ item }) => item))]
  const getKey = (item: number) => {
    // In a wide run, rivals already collide on each key.
    if (purpose === 'ties') return pickRandom(rng, names)
    const index = items.indexOf(item)
    return names[hasManyKeys(purpose) ? index : index % names.length] ?? `key ${index + 1}`
  }
  const drawRivalCount = drawOperationMix(rng, rivalCounts[purpose])
  const requests: Omit<KeySlot, 'value'>[] = []
  for (const { at, node, item } of swarm.slots) {
    const sinceLastMs = at - (requests.at(-1)?.at ?? -Infinity)
    if (purpose === 'ties' && sinceLastMs > 0 && sinceLastMs < minTieGapMs) continue
    const key = getKey(item)
    // The other shapes test bursts on one node, so a wide run spreads a burst over as many nodes as it can.
    const busy = purpose === 'ties' ? requests.filter((request) => request.at === at) : []
    const room = maxPerKey - requests.filter((request) => request.key === key).length
    const contenders = [...new Set([node, ...toShuffled(rng, nodes)])]
      .filter((candidate) => !busy.some((request) => request.node === candidate))
      .slice(0, Math.min(room, 1 + drawRivalCount()))
    requests.push(...contenders.map((node) => ({ at, node, key })))
  }
  return addDistinctValues(rng, requests)
}

/** Gives the writes the values of the run's data style. In some small runs, two values repeat instead. */
function varyValues(rng: Rng, { purpose, data }: Swarm, slots: KeySlot[]): KeySlot[] {
  const values: Json[] =
    data === 'unusual' && rng() < 0.5 ? toShuffled(rng, drawOverwrites(rng)).flat() : drawValues(rng, data)
  // Equal values would hide which of many nodes' writes won.
  if (purpose !== 'ties' && !hasManyKeys(purpose) && rng() < 0.25) {
    const repeated = [...values, ...randomDistinctValues(rng, 2)].slice(0, 2)
    return slots.map((slot) => ({ ...slot, value: pickRandom(rng, repeated) }))
  }
  // The last writes get them, because those are the ones that must reach every node.
  const plainCount = Math.max(0, slots.length - values.length)
  return slots.map((slot, index) =>
    index < plainCount ? slot : { ...slot, value: values[index - plainCount] as Json },
  )
}
