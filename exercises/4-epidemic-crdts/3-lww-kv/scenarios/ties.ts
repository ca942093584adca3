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
import { entry, merge, read } from './talk.ts'

// Entries with equal ts, which only their nodes tell apart.

/** Cut apart as two of them may be, replicas can be told of entries from any of these. */
const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8', 'n9']

/** Of all sorts, so that who compares values and not nodes is found out. */
const values: Json[] = ['z', 'a', '', '10', -1, 0, 9, 10, 0.5, [], [9], false, null, true, {}, { a: 3, b: 1 }]

type Pair = [Json, Json]

const pairs = 12

/** Two entries with one ts each; every pair is newer than the one before, so that all fit under one key. */
function tiedPairs(random: Rng): Pair[] {
  return Array.from({ length: pairs }, (_, place): Pair => {
    const [one = '', other = ''] = toShuffled(random, nodes)
    const [first = 0, second = 1] = toShuffled(random, values)
    return [entry(first, 10 + place, one), entry(second, 10 + place, other)]
  })
}

/** One replica is told each pair in this order, another in the other. */
export function oppositeHistories(random: Rng, key: string): HistoryRequest[][] {
  const pairs = tiedPairs(random).map((pair) => toShuffled(random, pair))
  const told = (pair: Json[]) => [...pair.map((one) => merge([key, one])), read(key)]
  return [pairs.flatMap(told), pairs.flatMap((pair) => told([...pair].reverse()))]
}

/** The keys of what is told in every order: told apart by ts, and by node. */
export const orderKeys = ['by ts', 'by node']

/** Four updates in each of their 24 orders, one of them twice; then every key is read. */
export function everyHistory(random: Rng): HistoryRequest[][] {
  const times = toShuffled(random, [11, 12.5, 12.25, randInt(random, 13, 20)])
  const some = toShuffled(random, nodes)
  const others = toShuffled(random, values)
  const updates = times.map((ts, place) =>
    merge(
      ['by ts', entry(others[place] as Json, ts, pickRandom(random, nodes))],
      ['by node', entry(others[place + 4] as Json, 11, some[place] as string)],
    ),
  )
  return permutations(updates).map((order) => [...withDuplicates(random, order, 1), ...orderKeys.map(read)])
}
