import type { Rng } from '../../simulator/random.ts'
import type { Swarm } from './generated.ts'
import { drawOperationMix } from './request-slots.ts'
import { pickRandom, randomDistinctValues, toShuffled } from './sampling.ts'

/** A request to a key-value store, before a task gives it a body. `value` is unique in the run. */
export type KeySlot = { at: number; node: string; key: string; value: number }

type KeySlotSpec = {
  /** Every observed key costs a read after each event, so only deep runs use more keys than these. */
  keys: readonly string[]
  /** Set if a correct program's work grows faster than the number of writes to one key. */
  maxPerKey?: number
}

/** How many other nodes may write a slot's key in the same millisecond. */
const rivalCounts = { tiny: [0, 0, 1, 2], medium: [0, 0, 1, 2], steady: [0], wide: [1, 2, 5], deep: [0] }

/** A wide run tests ties. Just after another write, a hybrid clock may run ahead, and a check can't tell which write should win. */
const minTieGapMs = 30

/**
 * Turns a run's slots into requests for keys, in time order. Several nodes may contend for a slot's key in the same
 * millisecond. `observedKeys` has every key unless there are hundreds, and then the oldest, the newest and one other.
 */
export function drawKeySlots(rng: Rng, swarm: Swarm, { keys, maxPerKey = Infinity }: KeySlotSpec) {
  const { nodes, size } = swarm
  // Tiny runs are the longest, so they can afford the fewest keys.
  const names = toShuffled(rng, keys).slice(0, size.kind === 'tiny' ? 2 : keys.length)
  const items = [...new Set(swarm.slots.map(({ item }) => item))]
  const hasManyKeys = size.kind === 'deep' && rng() < 0.75
  const getKey = (item: number) => {
    // In a wide run, rivals already collide on each key.
    if (size.kind === 'wide') return pickRandom(rng, names)
    const index = items.indexOf(item)
    return names[hasManyKeys ? index : index % names.length] ?? `key ${index + 1}`
  }
  const drawRivalCount = drawOperationMix(rng, rivalCounts[size.kind])
  const requests: Omit<KeySlot, 'value'>[] = []
  for (const { at, node, item } of swarm.slots) {
    const sinceLastMs = at - (requests.at(-1)?.at ?? -Infinity)
    if (size.kind === 'wide' && sinceLastMs > 0 && sinceLastMs < minTieGapMs) continue
    const key = getKey(item)
    // The other sizes test bursts on one node, so a wide run spreads a burst over as many nodes as it can.
    const busy = size.kind === 'wide' ? requests.filter((request) => request.at === at) : []
    const room = maxPerKey - requests.filter((request) => request.key === key).length
    const contenders = [...new Set([node, ...toShuffled(rng, nodes)])]
      .filter((candidate) => !busy.some((request) => request.node === candidate))
      .slice(0, Math.min(room, 1 + drawRivalCount()))
    requests.push(...contenders.map((node) => ({ at, node, key })))
  }
  const values = randomDistinctValues(rng, requests.length)
  const slots = requests.map((request, index): KeySlot => ({ ...request, value: values[index] as number }))
  const used = [...new Set(slots.map(({ key }) => key))]
  const sample = [used[0], pickRandom(rng, used), used.at(-1)] as string[]
  return { slots, observedKeys: used.length <= keys.length ? used : [...new Set(sample)] }
}
