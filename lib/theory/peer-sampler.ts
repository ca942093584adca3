import type { Rng } from '../simulator/random.ts'

/** Above this fanout, a lookup table detects duplicates faster than a linear scan. */
const maxScanFanout = 24

/** Samples distinct peers uniformly at random. */
export class PeerSampler {
  /** The latest sample. Each call to `pick` overwrites it. */
  readonly picked: Int32Array
  readonly #nodes: number
  readonly #rng: Rng
  /** For each node, the ID of the last sample that included it. */
  readonly #lastSampleIds: Int32Array | undefined
  #sampleId = 0

  constructor(nodes: number, fanout: number, rng: Rng) {
    this.#nodes = nodes
    this.#rng = rng
    this.picked = new Int32Array(fanout)
    this.#lastSampleIds = fanout > maxScanFanout ? new Int32Array(nodes) : undefined
  }

  /** Fills the first `size` entries of `picked`. Uses rejection sampling, so every set of peers is equally likely. */
  pick(self: number, size: number): void {
    const { picked } = this
    this.#sampleId++
    for (let count = 0; count < size;) {
      const drawn = Math.floor(this.#rng() * (this.#nodes - 1))
      const target = drawn < self ? drawn : drawn + 1
      if (this.#isNew(target, count)) picked[count++] = target
    }
  }

  #isNew(target: number, count: number): boolean {
    if (this.#lastSampleIds !== undefined) {
      if (this.#lastSampleIds[target] === this.#sampleId) return false
      this.#lastSampleIds[target] = this.#sampleId
      return true
    }
    for (let index = 0; index < count; index++) if (this.picked[index] === target) return false
    return true
  }
}
