/** The model behind the one-sender bound: a single node pushes to a new random set of distinct peers in each round. */
export type SingleSenderParams = { nodes: number; rounds: number }

/** The probability that a given peer is missed in every round. */
export function computeSingleSenderMiss({ nodes, rounds }: SingleSenderParams, fanout: number): number {
  return nodes === 1 ? 0 : ((nodes - 1 - fanout) / (nodes - 1)) ** rounds
}

/**
 * The smallest fanout (at least 1, unless there are no peers) whose miss probability is at most 1 − target. Uses
 * integer arithmetic and treats `target` as a decimal, so that rounding can't decide a tie.
 */
export function findSingleSenderFanout(params: SingleSenderParams, target: number): number {
  const peers = params.nodes - 1
  let fanout = Math.min(1, peers)
  while (compareToTarget(params, fanout, target) > 0n) fanout++
  return fanout
}

/** Returns miss − (1 − target) with the denominators cleared. Only the sign is meaningful. */
function compareToTarget({ nodes, rounds }: SingleSenderParams, fanout: number, target: number): bigint {
  if (nodes === 1) return 0n
  const peers = BigInt(nodes - 1)
  const power = BigInt(rounds)
  const { digits, scale } = toDecimal(target)
  return (peers - BigInt(fanout)) ** power * scale - (scale - digits) * peers ** power
}

/**
 * Converts a probability's shortest decimal form to digits ÷ scale. mathjs's `fraction` isn't exact enough: it rounds
 * numbers (0.936 + 1e-15 becomes 117/125) and rejects strings such as "5e-324".
 */
function toDecimal(probability: number): { digits: bigint; scale: bigint } {
  const [mantissa = '', exponent = '0'] = String(probability).split('e')
  const [whole = '', fraction = ''] = mantissa.split('.')
  // A probability never has a positive exponent, so this can't be negative.
  const places = fraction.length - Number(exponent)
  return { digits: BigInt(whole + fraction), scale: 10n ** BigInt(places) }
}
