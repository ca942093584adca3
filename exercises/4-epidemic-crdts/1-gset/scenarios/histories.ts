import type { MergeLawsSpec } from '#checks'
import {
  edgeCaseValues,
  type HistoryRequest,
  permutations,
  pickRandom,
  type Rng,
  randInt,
  toShuffled,
  withDuplicates,
} from '#scenarios'
import { type Body, type Value, valueKey } from '#trace'

export const addRequest = (element: Value): Body => ({ type: 'add', element })
export const mergeRequest = (elements: Value[]): Body => ({ type: 'merge', elements })

/** Adding an element and merging it count as the same update. */
export const laws: MergeLawsSpec = {
  splitUpdate({ type, element, elements }, reply) {
    if (reply.type !== `${type}_ok`) return undefined
    if (type === 'add') return [valueKey(element ?? null)]
    return type === 'merge' ? (elements as Value[]).map(valueKey) : undefined
  },
  formatUpdate: ({ type, element, elements }) =>
    `${type} ${JSON.stringify(type === 'add' ? element : elements)}`,
}

export function buildPermutedHistories(rng: Rng): HistoryRequest[][] {
  const [a, b, c, d] = toShuffled(rng, edgeCaseValues) as [Value, Value, Value, Value]
  return permuteUpdates(rng, [addRequest(a), mergeRequest([b]), mergeRequest([b, c]), mergeRequest([d, a])])
}

/** Every order of the updates, each with and without a duplicate. */
export function permuteUpdates(rng: Rng, updates: Body[]): HistoryRequest[][] {
  const orders = permutations(toShuffled(rng, updates).map(toRequest))
  return [...orders, ...orders.map((order) => withDuplicates(rng, order, 1))]
}

const toRequest = (body: Body): HistoryRequest => ({ body })

/** Start times of the two rounds of copying, late enough for slow replicas to finish earlier requests. */
const copyTimes = [400, 2000] as const

export const durationsMs = { orders: 600, stateTransfer: 2300 }

/**
 * Six source replicas receive random updates. Three more merge the sources' states in random order, repeating one.
 * A tenth merges the combined state of the first of those three.
 */
export function buildStateTransferHistories(rng: Rng): HistoryRequest[][] {
  const sources = Array.from({ length: 6 }, () => {
    const values = toShuffled(rng, edgeCaseValues)
    return Array.from({ length: randInt(rng, 1, 3) }, () =>
      toRequest(
        rng() < 0.5 ? addRequest(pickRandom(rng, values)) : mergeRequest(values.slice(0, randInt(rng, 0, 3))),
      ),
    )
  })
  const sourceIndexes = sources.map((_, index) => index)
  const targets = [0, 1, 2].map(() => {
    const order = toShuffled(rng, sourceIndexes)
    return [...order, order[0] as number].flatMap((index) => copyState(index, copyTimes[0]))
  })
  return [...sources, ...targets, copyState(sources.length, copyTimes[1])]
}

function copyState(replicaIndex: number, at: number): HistoryRequest[] {
  return [
    { body: { type: 'read' }, replicaIndex, at },
    { body: { type: 'merge' }, copies: { elements: 'elements' }, at },
  ]
}
