// Simulates the spread of one message. The last `crashed` nodes never learn it.

import type { Rng } from '../simulator/random.ts'
import type { GossipSetting } from './delivery.ts'
import { PeerSampler } from './peer-sampler.ts'

/** Runs synchronous rounds. Returns the number of informed nodes after 0, 1, … rounds, until it can't change. */
export function runEpidemic(setting: GossipSetting, rng: Rng): number[] {
  const epidemic = new Epidemic(setting, 0, rng)
  const rounds = setting.rounds === 'inf' ? Number.POSITIVE_INFINITY : setting.rounds
  const { informed } = epidemic
  const counts = [1]
  while (counts.length <= rounds && epidemic.isSpreading) {
    for (const sender of informed.slice()) epidemic.tick(sender)
    counts.push(informed.length)
  }
  return counts
}

/**
 * Gives each node a periodic timer with an independent, uniform phase. Messages arrive at once, and wait for the
 * receiver's next tick. Returns the time to inform every live node, in intervals, or undefined if the epidemic dies out.
 */
export function timeEpidemic(setting: Omit<GossipSetting, 'rounds'>, rng: Rng): number | undefined {
  const alive = setting.nodes - setting.crashed
  if (alive === 1) return 0
  // Nodes are interchangeable, so numbering them by phase and picking a random source replaces an event queue.
  const epidemic = new Epidemic(setting, Math.floor(rng() * alive), rng)
  for (let period = 0; epidemic.isSpreading; period++) {
    for (let node = 0; node < alive; node++) {
      epidemic.tick(node)
      if (epidemic.informed.length === alive) return period + drawSortedUniform(node, alive, rng)
    }
  }
  return undefined
}

/** The entry at `index` of `count` sorted uniform numbers. The largest of n is U^(1/n), and the rest lie below it. */
function drawSortedUniform(index: number, count: number, rng: Rng): number {
  let logarithm = 0
  for (let rank = count; rank > index; rank--) logarithm += Math.log(rng()) / rank
  return Math.exp(logarithm)
}

/** Roughly how many messages one run sends: until the nodes stop, or a coupon collector would have every node. */
export function estimateRunCost(setting: Omit<GossipSetting, 'rounds'>): number {
  const { nodes, loss, fanout } = setting
  return nodes * (1 + Math.min(countUsefulSends(setting), fanout + Math.log(nodes + 1) / (1 - loss)))
}

/** The sends per node. It's 0 if none can arrive, so that such a run ends. */
function countUsefulSends({ model, fanout, loss, maxSends }: Omit<GossipSetting, 'rounds'>): number {
  if (fanout === 0 || loss === 1) return 0
  return model === 'once' ? fanout : (maxSends ?? Number.POSITIVE_INFINITY)
}

class Epidemic {
  readonly informed: number[] = []
  /** For each live node, the messages that it may still send, or −1 until it's informed. */
  readonly #sendsLeft: Float32Array
  readonly #sends: number
  readonly #loss: number
  readonly #sampler: PeerSampler
  readonly #rng: Rng
  #senders = 0

  constructor(setting: Omit<GossipSetting, 'rounds'>, source: number, rng: Rng) {
    this.#sendsLeft = new Float32Array(setting.nodes - setting.crashed).fill(-1)
    this.#sends = countUsefulSends(setting)
    this.#loss = setting.loss
    this.#sampler = new PeerSampler(setting.nodes, setting.fanout, rng)
    this.#rng = rng
    this.#inform(source)
  }

  get isSpreading(): boolean {
    return this.#senders > 0 && this.informed.length < this.#sendsLeft.length
  }

  /** Sends one round of the node's messages, if it has any. */
  tick(node: number): void {
    const sendsLeft = this.#sendsLeft
    const left = sendsLeft[node] as number
    if (left <= 0) return
    const { picked } = this.#sampler
    const size = Math.min(picked.length, left)
    sendsLeft[node] = left - size
    if (left === size) this.#senders--
    this.#sampler.pick(node, size)
    for (let index = 0; index < size; index++) {
      const target = picked[index] as number
      const isLost = this.#loss > 0 && this.#rng() < this.#loss
      if (!isLost && sendsLeft[target] === -1) this.#inform(target)
    }
  }

  #inform(node: number): void {
    this.informed.push(node)
    this.#sendsLeft[node] = this.#sends
    if (this.#sends > 0) this.#senders++
  }
}
