import type { ReachStats } from './gossip-params.ts'
import type { TransitionMatrix } from './transition-matrix.ts'

/**
 * The distribution of w, the number of uninformed live nodes, indexed relative to the matrix's `from`. All mass lies
 * in [low, high] or in the absorbing state 0.
 *
 * Tail probabilities up to `pruneThreshold` are pruned to keep that range short. Their sum, `dropped`, bounds the error.
 */
export class UninformedDistribution {
  readonly probabilities: Float64Array
  low = 1
  high = 0
  dropped = 0
  multiplications = 0
  readonly #matrix: TransitionMatrix
  readonly #pruneThreshold: number

  constructor(maxIndex: number, matrix: TransitionMatrix, pruneThreshold: number) {
    // Zero padding lets the inner loop read past `high` without a bounds check.
    this.probabilities = new Float64Array(maxIndex + 1 + matrix.width)
    this.#matrix = matrix
    this.#pruneThreshold = pruneThreshold
  }

  get isEmpty(): boolean {
    return this.low > this.high
  }

  add(w: number, probability: number): void {
    if (probability === 0) return
    this.probabilities[w] = (this.probabilities[w] as number) + probability
    if (w === 0) return
    this.low = this.isEmpty ? w : Math.min(this.low, w)
    this.high = Math.max(this.high, w)
  }

  take(w: number): number {
    const probability = this.probabilities[w] as number
    this.probabilities[w] = 0
    return probability
  }

  /**
   * Applies a matrix once. It can't be wider than the constructor's. Updating in place is safe because state u depends
   * only on states ≥ u.
   */
  applySender({ width, probabilities: matrix } = this.#matrix): void {
    if (this.isEmpty) return
    const { probabilities, high } = this
    const from = Math.max(0, this.low - width + 1)
    let u = from
    // Unrolled so that the CPU can pipeline four independent sums.
    for (; u + 3 <= high; u += 4) {
      let sum0 = 0
      let sum1 = 0
      let sum2 = 0
      let sum3 = 0
      const row0 = u * width
      const row1 = row0 + width
      const row2 = row1 + width
      const row3 = row2 + width
      for (let x = 0; x < width; x++) {
        const w = u + x
        sum0 += (probabilities[w] as number) * (matrix[row0 + x] as number)
        sum1 += (probabilities[w + 1] as number) * (matrix[row1 + x] as number)
        sum2 += (probabilities[w + 2] as number) * (matrix[row2 + x] as number)
        sum3 += (probabilities[w + 3] as number) * (matrix[row3 + x] as number)
      }
      probabilities[u] = sum0
      probabilities[u + 1] = sum1
      probabilities[u + 2] = sum2
      probabilities[u + 3] = sum3
    }
    for (; u <= high; u++) {
      let sum = 0
      const row = u * width
      for (let x = 0; x < width; x++) sum += (probabilities[u + x] as number) * (matrix[row + x] as number)
      probabilities[u] = sum
    }
    this.multiplications += (high - from + 1) * width
    this.low = Math.max(1, from)
    this.trim()
  }

  trim(): void {
    const { probabilities } = this
    while (this.low <= this.high && (probabilities[this.low] as number) <= this.#pruneThreshold) {
      this.dropped += this.take(this.low++)
    }
    while (this.low <= this.high && (probabilities[this.high] as number) <= this.#pruneThreshold) {
      this.dropped += this.take(this.high--)
    }
    if (this.isEmpty) this.#resetRange()
  }

  clear(): void {
    this.probabilities.fill(0, this.low, this.high + 1)
    this.probabilities[0] = 0
    this.#resetRange()
  }

  #resetRange(): void {
    this.low = this.probabilities.length
    this.high = 0
  }
}

/** pmf[w] is the probability that w live nodes are uninformed. Misses are summed from `low` to `high`, inclusive. */
export function summarizeReach(pmf: Float64Array, low = 1, high = pmf.length - 1): ReachStats {
  let pMiss = 0
  let missed = 0
  // Sum the smallest terms first to limit rounding error.
  for (let w = high; w >= low; w--) {
    pMiss += pmf[w] as number
    missed += w * (pmf[w] as number)
  }
  return { pAll: pmf[0] as number, pMiss, missed }
}
