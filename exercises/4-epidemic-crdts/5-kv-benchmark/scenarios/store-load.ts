import { pickRandom, type Rng, randInt, randomDistinctValues, type TimedRequest } from '#scenarios'

/** `writes` and `reads` are request counts. */
export type StoreLoad = {
  writeType: string
  readType: string
  keys: readonly string[]
  writes: number
  reads: number
  from: number
  to: number
}

/**
 * Spreads reads and writes evenly over an interval, on random nodes. Every value is unique. One random node gets no
 * writes, so it depends entirely on gossip.
 */
export function buildStoreLoad(rng: Rng, nodes: readonly string[], load: StoreLoad): TimedRequest[] {
  const { keys, from, to } = load
  const readOnlyNode = pickRandom(rng, nodes)
  const writableNodes = nodes.length === 1 ? nodes : nodes.filter((node) => node !== readOnlyNode)
  const pickTime = (count: number, index: number) =>
    from + Math.floor(((index + rng()) * (to - from)) / count)
  const values = randomDistinctValues(rng, load.writes)
  const writes = values.map((value, index): TimedRequest => {
    // Write every key once before picking keys at random.
    const key = keys[index] ?? pickRandom(rng, keys)
    return {
      at: pickTime(load.writes, index),
      node: pickRandom(rng, writableNodes),
      body: { type: load.writeType, key, value },
    }
  })
  const reads = Array.from({ length: load.reads }, (_, index) => ({
    at: pickTime(load.reads, index),
    node: pickRandom(rng, nodes),
    body: { type: load.readType, key: pickRandom(rng, keys) },
  }))
  return [...writes, ...reads].sort((a, b) => a.at - b.at)
}

/** Sends the request to every node once, each at a random time in the interval. */
export function requestFromEachNode(
  rng: Rng,
  nodes: readonly string[],
  body: TimedRequest['body'],
  { from, to }: { from: number; to: number },
): TimedRequest[] {
  return nodes.map((node) => ({ at: randInt(rng, from, to - 1), node, body }))
}
