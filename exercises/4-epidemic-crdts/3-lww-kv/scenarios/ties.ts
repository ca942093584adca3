import {
  type HistoryRequest,
  permutations,
  pickRandom,
  type Rng,
  randInt,
  toShuffled,
  withDuplicates,
} from '#scenarios'
import type { Json } from '#trace'
import { entry, merge, read } from './script.ts'

/** Node IDs to put in entries. They don't have to belong to the cluster. */
const nodes = ['n1', 'n2', 'n3', 'n8', 'n9', 'n10', 'n11', 'n20', 'n100']

/** Mixed types, to catch programs that break ties by value instead of node ID. */
const values: Json[] = ['z', 'a', '', '10', -1, 0, 9, 10, 0.5, [], [9], false, null, true, {}, { a: 3, b: 1 }]

type Pair = [Json, Json]

const pairCount = 12

/** Pairs of entries with equal timestamps. Each pair is newer than the last, so all of them can share a key. */
function buildTiedPairs(rng: Rng): Pair[] {
  return Array.from({ length: pairCount }, (_, index): Pair => {
    const [firstNode = '', secondNode = ''] = toShuffled(rng, nodes)
    const [first = 0, second = 1] = toShuffled(rng, values)
    return [entry(first, 10 + index, firstNode), entry(second, 10 + index, secondNode)]
  })
}

/** Requests for two replicas that merge each tied pair in opposite orders. */
export function buildOppositeOrders(rng: Rng, key: string): HistoryRequest[][] {
  const pairs = buildTiedPairs(rng).map((pair) => toShuffled(rng, pair))
  const mergeAndRead = (pair: Json[]) => [...pair.map((tiedEntry) => merge([key, tiedEntry])), read(key)]
  return [pairs.flatMap(mergeAndRead), pairs.flatMap((pair) => mergeAndRead([...pair].reverse()))]
}

/** The timestamp decides the winner of the first key, and the node ID that of the second. */
export const orderKeys = ['by ts', 'by node']

/** All 24 orders of four updates, each with one duplicate and followed by a read of every key. */
export function buildAllOrders(rng: Rng): HistoryRequest[][] {
  const times = toShuffled(rng, [11, 12.5, 12.25, randInt(rng, 13, 20)])
  const shuffledNodes = toShuffled(rng, nodes)
  const shuffledValues = toShuffled(rng, values)
  const updates = times.map((ts, index) =>
    merge(
      ['by ts', entry(shuffledValues[index] as Json, ts, pickRandom(rng, nodes))],
      ['by node', entry(shuffledValues[index + 4] as Json, 11, shuffledNodes[index] as string)],
    ),
  )
  return permutations(updates).map((order) => [...withDuplicates(rng, order, 1), ...orderKeys.map(read)])
}
