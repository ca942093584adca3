import { combinationsDependencies, create, type Fraction, fractionDependencies } from 'mathjs'
import { countLiveNodes, type GossipParams } from './exact/gossip-params.ts'

const { fraction, combinations } = create({ ...fractionDependencies, ...combinationsDependencies })

/** The denominator grows with every sender, so larger inputs give unreadably long fractions. */
const maxNodes = 12
const maxRounds = 6
const maxLength = 40

/**
 * Runs the Markov chain of infect-forever.ts in rational arithmetic and returns pAll as a fraction such as "26/27".
 * Returns undefined if the fraction would be too long to read.
 */
export function computeExactFraction(params: GossipParams, rounds: number): string | undefined {
  const alive = countLiveNodes(params)
  if (params.nodes > maxNodes || rounds > maxRounds) return undefined
  // mathjs rounds a long decimal to a nearby fraction, such as 0.123456789 to 10/81.
  if (fraction(params.loss).valueOf() !== params.loss) return undefined
  const matrix = Array.from({ length: alive }, (_, w) => computeTransitions(w, params))
  let current = Array.from({ length: alive }, (_, w) => fraction(w === alive - 1 ? 1 : 0))
  for (let round = 0; round < rounds; round++) {
    let next = current.map(() => fraction(0))
    for (let senders = alive; senders > 0; senders--) {
      next = next.map((p, w) => (w === alive - senders ? p.add(current[w] as Fraction) : p))
      next = applySender(next, matrix)
    }
    current = next
  }
  const text = (current[0] as Fraction).toFraction()
  return text.length > maxLength ? undefined : text
}

/** Entry x is the probability that one sender informs x of w uninformed nodes. See transition-matrix.ts. */
function computeTransitions(w: number, { nodes, fanout, loss }: GossipParams): Fraction[] {
  const pLost = fraction(loss)
  const pDelivered = fraction(1).sub(pLost)
  const peerSets = combinations(nodes - 1, fanout)
  return Array.from({ length: Math.min(w, fanout) + 1 }, (_, x) => {
    let sum = fraction(0)
    for (let y = x; y <= Math.min(w, fanout); y++) {
      const others = nodes - 1 - w
      if (fanout - y > others) continue
      const picked = fraction(combinations(w, y))
        .mul(combinations(others, fanout - y))
        .div(peerSets)
      const delivered = fraction(combinations(y, x))
        .mul(pDelivered.pow(x))
        .mul(pLost.pow(y - x))
      sum = sum.add(picked.mul(delivered))
    }
    return sum
  })
}

function applySender(pmf: Fraction[], matrix: Fraction[][]): Fraction[] {
  return pmf.map((_, u) =>
    pmf.slice(u).reduce((sum, p, x) => sum.add(p.mul(matrix[u + x]?.[x] ?? 0)), fraction(0)),
  )
}
