import type { Rng } from '../../simulator/random.ts'
import type { EpidemicConfig, EpidemicResult } from './epidemic.ts'
import { PeerSampler } from './peer-sampler.ts'

export function runEpidemic(config: EpidemicConfig, rng: Rng): EpidemicResult {
  const rounds = iterateEpidemic(config, rng)
  for (;;) {
    const { done, value } = rounds.next()
    if (done) return value
  }
}

/** Yields after every round, so that the caller can stay responsive. */
export function* iterateEpidemic(config: EpidemicConfig, rng: Rng): Generator<void, EpidemicResult> {
  const state = new EpidemicState(config, rng)
  while (state.isActive()) {
    state.runRound()
    yield
  }
  return state.result
}

class EpidemicState {
  readonly result: EpidemicResult
  readonly #config: EpidemicConfig
  readonly #rng: Rng
  readonly #sampler: PeerSampler
  readonly #alive: number
  /** One byte per node, because memory access dominates at a million nodes. */
  readonly #isInformed: Uint8Array
  /** Informed nodes, in the order they were informed. */
  readonly #order: Int32Array
  /** Live nodes that were uninformed at the start of the round. Only used for pulling. */
  #uninformed: Int32Array
  #informed = 1
  #informedAtRoundStart = 0
  #sent = 0

  constructor(config: EpidemicConfig, rng: Rng) {
    const { nodes, crashed, fanout } = config
    this.#config = config
    this.#rng = rng
    this.#sampler = new PeerSampler(nodes, fanout, rng)
    this.#alive = nodes - crashed
    this.#isInformed = new Uint8Array(nodes)
    this.#order = new Int32Array(this.#alive)
    this.#uninformed = new Int32Array(usesPull(config) ? this.#alive - 1 : 0).map((_, index) => index + 1)
    const informedInRound = new Int32Array(nodes).fill(-1)
    informedInRound[0] = 0
    this.#isInformed[0] = 1
    this.result = {
      informed: [1],
      messages: [0],
      informedInRound,
      informedBy: new Int32Array(nodes).fill(-1),
    }
  }

  isActive(): boolean {
    const { rounds, mode } = this.#config
    const newlyInformed = this.#informed - this.#informedAtRoundStart
    if (this.result.informed.length > rounds || (mode === 'once' && newlyInformed === 0)) return false
    // In "once" mode, the last nodes to be informed still have to send.
    return mode === 'once' || this.#informed < this.#alive
  }

  runRound(): void {
    const { mode } = this.#config
    const [from, to] = [mode === 'once' ? this.#informedAtRoundStart : 0, this.#informed]
    this.#informedAtRoundStart = to
    if (mode !== 'pull') for (let index = from; index < to; index++) this.#push(this.#order[index] as number)
    if (usesPull(this.#config)) this.#pullAll()
    this.result.informed.push(this.#informed)
    this.result.messages.push(this.#sent)
  }

  #push(sender: number): void {
    this.#sampler.pick(sender)
    for (const target of this.#sampler.picked) {
      this.#sent++
      if (this.#isDelivered()) this.#learn(target, sender)
    }
  }

  /** A node informed during this round still pulls, and can't serve the value until the next round. */
  #pullAll(): void {
    const round = this.result.informed.length
    const { informedInRound } = this.result
    for (const caller of this.#uninformed) {
      this.#sampler.pick(caller)
      for (const target of this.#sampler.picked) {
        if (this.#isInformed[target] === 0 || informedInRound[target] === round) continue
        this.#sent++
        if (this.#isDelivered()) this.#learn(caller, target)
      }
    }
    this.#uninformed = this.#uninformed.filter((node) => this.#isInformed[node] === 0)
  }

  #isDelivered(): boolean {
    return this.#config.loss === 0 || this.#rng() >= this.#config.loss
  }

  #learn(node: number, from: number): void {
    if (this.#isInformed[node] === 1 || node >= this.#alive) return
    this.#isInformed[node] = 1
    this.result.informedInRound[node] = this.result.informed.length
    this.result.informedBy[node] = from
    this.#order[this.#informed++] = node
  }
}

function usesPull({ mode }: EpidemicConfig): boolean {
  return mode === 'pull' || mode === 'push-pull'
}

/** `delivered` counts the trials that informed every live node. */
export type TrialCounts = { trials: number; delivered: number }

export function addTrials(tally: TrialCounts, trials: number, config: EpidemicConfig, rng: Rng): TrialCounts {
  let delivered = tally.delivered
  for (let trial = 0; trial < trials; trial++) {
    const { informed } = runEpidemic(config, rng)
    if (informed.at(-1) === config.nodes - config.crashed) delivered++
  }
  return { trials: tally.trials + trials, delivered }
}
