import type { Rng } from '../../simulator/random.ts'
import type { RumorConfig, RumorResult } from './rumor.ts'

const never = -1

/**
 * Simulates rumor mongering, reusing its arrays between runs.
 *
 * Cycles are synchronous: each caller contacts one random peer, and state changes take effect in the next cycle.
 * A push is useful if the peer was uninformed at the start of the cycle, even if several nodes reach it. With pull,
 * all requests to a node in one cycle count as one contact, which is useful if any caller was uninformed. With
 * feedback, a useful contact resets the counter.
 */
export class RumorSimulation {
  readonly #config: RumorConfig
  readonly #learnedIn: Int32Array
  readonly #counters: Int32Array
  /** The nodes still spreading the rumor, unordered. */
  readonly #interested: Int32Array
  /** Per node, nonzero if an informed (useless) or uninformed (useful) caller pulled from it in this cycle. */
  readonly #useless: Int32Array
  readonly #useful: Int32Array
  #rng: Rng = () => 0
  #interestedCount = 0
  #informed = 0
  #sent = 0

  constructor(config: RumorConfig) {
    this.#config = config
    this.#learnedIn = new Int32Array(config.nodes)
    this.#counters = new Int32Array(config.nodes)
    this.#interested = new Int32Array(config.nodes)
    this.#useless = new Int32Array(config.direction === 'pull' ? config.nodes : 0)
    this.#useful = new Int32Array(config.direction === 'pull' ? config.nodes : 0)
  }

  run(rng: Rng): RumorResult {
    const cycles = this.cycles(rng)
    for (;;) {
      const { done, value } = cycles.next()
      if (done) return value
    }
  }

  /** Yields after every cycle, so that the caller can stay responsive. */
  *cycles(rng: Rng): Generator<void, RumorResult> {
    const { nodes, direction } = this.#config
    this.#rng = rng
    this.#learnedIn.fill(never)
    this.#learnedIn[0] = 0
    this.#interested[0] = 0
    this.#counters[0] = 0
    this.#interestedCount = 1
    this.#informed = 1
    this.#sent = 0
    const [informed, interested] = [[1], [1]]
    let maxDelay = 0
    let totalDelay = 0
    for (let cycle = 1; this.#interestedCount > 0; cycle++) {
      const before = this.#informed
      if (direction === 'push') this.#pushAll(cycle)
      else this.#pullAll(cycle)
      if (this.#informed > before) maxDelay = cycle
      totalDelay += cycle * (this.#informed - before)
      informed.push(this.#informed)
      interested.push(this.#interestedCount)
      yield
    }
    return {
      residue: (nodes - this.#informed) / nodes,
      traffic: this.#sent / nodes,
      maxDelay,
      meanDelay: this.#informed === 1 ? 0 : totalDelay / (this.#informed - 1),
      informed,
      spreading: interested,
    }
  }

  #pushAll(cycle: number): void {
    const interested = this.#interestedCount
    let kept = 0
    const newlyInformed: number[] = []
    for (let index = 0; index < interested; index++) {
      const sender = this.#interested[index] as number
      const target = this.#pickPeer(sender)
      const learnedIn = this.#learnedIn[target] as number
      this.#sent++
      const useful = learnedIn === never || learnedIn === cycle
      if (learnedIn === never) {
        this.#learn(target, cycle)
        newlyInformed.push(target)
      }
      if (this.#updateInterest(sender, useful)) this.#interested[kept++] = sender
    }
    for (const node of newlyInformed) this.#interested[kept++] = node
    this.#interestedCount = kept
  }

  #pullAll(cycle: number): void {
    const { nodes } = this.#config
    const newlyInformed: number[] = []
    for (let caller = 0; caller < nodes; caller++) {
      const target = this.#pickPeer(caller)
      if (!this.#isSpreading(target, cycle)) continue
      this.#sent++
      const learnedIn = this.#learnedIn[caller] as number
      if (learnedIn === never) {
        this.#useful[target] = 1
        this.#learn(caller, cycle)
        newlyInformed.push(caller)
      } else this.#useless[target] = (this.#useless[target] as number) + 1
    }
    let kept = 0
    for (let index = 0; index < this.#interestedCount; index++) {
      const node = this.#interested[index] as number
      const [useful, useless] = [this.#useful[node] === 1, this.#useless[node] as number]
      this.#useful[node] = 0
      this.#useless[node] = 0
      if ((!useful && useless === 0) || this.#updateInterest(node, useful)) this.#interested[kept++] = node
      else this.#counters[node] = lostInterest
    }
    for (const node of newlyInformed) this.#interested[kept++] = node
    this.#interestedCount = kept
  }

  #isSpreading(node: number, cycle: number): boolean {
    const learnedIn = this.#learnedIn[node] as number
    return learnedIn !== never && learnedIn < cycle && this.#counters[node] !== lostInterest
  }

  #learn(node: number, cycle: number): void {
    this.#learnedIn[node] = cycle
    this.#counters[node] = 0
    this.#informed++
  }

  /** Records a contact and returns whether the node is still interested. */
  #updateInterest(node: number, useful: boolean): boolean {
    const { feedbackMode, stopRule, k } = this.#config
    if (feedbackMode === 'feedback' && useful) {
      this.#counters[node] = 0
      return true
    }
    if (stopRule === 'coin') return this.#rng() * k >= 1
    const counter = (this.#counters[node] as number) + 1
    this.#counters[node] = counter
    return counter < k
  }

  #pickPeer(self: number): number {
    const drawn = Math.floor(this.#rng() * (this.#config.nodes - 1))
    return drawn < self ? drawn : drawn + 1
  }
}

/** A sentinel value in `#counters`. */
const lostInterest = -1
