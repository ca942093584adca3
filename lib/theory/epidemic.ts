import type { Rng } from '../simulator/random.ts'

/**
 * The spread of one message from node 0, for at most `rounds` rounds. In each round, every informed node sends it to
 * `fanout` distinct random peers, or only in its first round if `mode` is "once". Each message is lost with probability
 * `loss`. The last `crashed` nodes never learn it.
 */
export type EpidemicConfig = {
  nodes: number
  fanout: number
  loss: number
  crashed: number
  mode: 'push' | 'once'
  rounds: number
}

/** Returns the number of informed nodes, including the source. */
export function runEpidemic(
  { nodes, fanout, loss, crashed, mode, rounds }: EpidemicConfig,
  rng: Rng,
): number {
  const sampler = new PeerSampler(nodes, fanout, rng)
  const alive = nodes - crashed
  // One byte per node, because memory access dominates at a million nodes.
  const isInformed = new Uint8Array(nodes)
  const informed = [0]
  isInformed[0] = 1
  let firstSender = 0
  for (let round = 0; round < rounds && firstSender < informed.length; round++) {
    if (mode === 'push' && informed.length === alive) break
    const senders = informed.slice(firstSender)
    if (mode === 'once') firstSender = informed.length
    for (const sender of senders) {
      sampler.pick(sender)
      for (const target of sampler.picked) {
        const isLost = loss > 0 && rng() < loss
        if (isLost || target >= alive || isInformed[target] === 1) continue
        isInformed[target] = 1
        informed.push(target)
      }
    }
  }
  return informed.length
}

/** `delivered` counts the trials that informed every live node. */
export type TrialCounts = { trials: number; delivered: number }

export function addTrials(tally: TrialCounts, trials: number, config: EpidemicConfig, rng: Rng): TrialCounts {
  let delivered = tally.delivered
  for (let trial = 0; trial < trials; trial++)
    if (runEpidemic(config, rng) === config.nodes - config.crashed) delivered++
  return { trials: tally.trials + trials, delivered }
}

/** Above this fanout, a lookup table detects duplicates faster than a linear scan. */
const maxScanFanout = 24

/** Samples distinct peers uniformly at random. */
class PeerSampler {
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

  /** Uses rejection sampling, so every set of peers is equally likely. */
  pick(self: number): void {
    const { picked } = this
    this.#sampleId++
    for (let count = 0; count < picked.length; ) {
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
