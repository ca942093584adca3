import {
  broadcastRequest,
  pickRandom,
  type Rng,
  randomDistinctValues,
  type TimedRequest,
  toShuffled,
} from '#scenarios'

/** Requests at a steady rate, each at a random node: broadcasts of distinct values and reads, as many of each. */
export function steadyLoad(
  random: Rng,
  nodes: readonly string[],
  { from, to, perSecond }: { from: number; to: number; perSecond: number },
): TimedRequest[] {
  const count = Math.round(((to - from) * perSecond) / 1000)
  const values = randomDistinctValues(random, Math.floor(count / 2))
  const kinds = toShuffled(
    random,
    Array.from({ length: count }, (_, index) => index),
  )
  return kinds.map((kind, index) => {
    const at = from + (index * 1000) / perSecond
    const node = pickRandom(random, nodes)
    const message = values[kind]
    return message === undefined ? { at, node, body: { type: 'read' } } : broadcastRequest(at, node, message)
  })
}
