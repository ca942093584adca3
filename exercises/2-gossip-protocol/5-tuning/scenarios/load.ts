import {
  broadcastRequest,
  pickRandom,
  type Rng,
  randomDistinctValues,
  type TimedRequest,
  toShuffled,
} from '#scenarios'

/** Requests to random nodes at a constant rate. Half are broadcasts of distinct values, and half are reads. */
export function buildSteadyLoad(
  rng: Rng,
  nodes: readonly string[],
  { from, to, perSecond }: { from: number; to: number; perSecond: number },
): TimedRequest[] {
  const count = Math.round(((to - from) * perSecond) / 1000)
  const values = randomDistinctValues(rng, Math.floor(count / 2))
  const valueIndexes = toShuffled(
    rng,
    Array.from({ length: count }, (_, index) => index),
  )
  return valueIndexes.map((valueIndex, index) => {
    const at = from + (index * 1000) / perSecond
    const node = pickRandom(rng, nodes)
    const message = values[valueIndex]
    return message === undefined ? { at, node, body: { type: 'read' } } : broadcastRequest(at, node, message)
  })
}
