// Simulates the spread of one message in synchronous rounds. The last `crashed` nodes never learn it.

import type { Rng } from '../simulator/random.ts'
import type { GossipSetting } from './delivery.ts'
import { PeerSampler } from './peer-sampler.ts'

/** Returns the number of informed nodes after 0, 1, … rounds, until it can't change. */
export function runEpidemic(setting: GossipSetting, rng: Rng): number[] {
  const epidemic = new Epidemic(setting, rng)
  const rounds = setting.rounds === 'inf' ? Number.POSITIVE_INFINITY : setting.rounds
  const { informed } = epidemic
  const counts = [1]
  while (counts.length <= rounds && epidemic.isSpreading) {
    for (const sender of informed.slice()) epidemic.tick(sender)
    counts.push(informed.length)
  }
  return counts
}

/** `counts` (informed nodes by round) and `messages` stop at the deadline. `isComplete` says whether all are ever informed. */
export type EpidemicRun = { counts: number[]; messages: number; isComplete: boolean }

export function runInRounds(setting: Omit<GossipSetting, 'rounds'>, deadline: number, rng: Rng): EpidemicRun {
  const counts = runEpidemic({ ...setting, rounds: 'inf' }, rng)
  let messages = 0
  for (const [round, count] of counts.slice(0, deadline).entries())
    messages +=
      (count - (counts[round - 1] ?? 0)) * Math.min(countSends(setting), setting.fanout * (deadline - round))
  return {
    counts: counts.slice(0, deadline + 1),
    messages,
    isComplete: counts.at(-1) === setting.nodes - setting.crashed,
  }
}

/** Roughly how many messages one run sends: until the nodes stop, or a coupon collector would have every node. */
export function estimateRunCost(setting: Omit<GossipSetting, 'rounds'>): number {
  const { nodes, loss, fanout } = setting
  return nodes * (1 + Math.min(countUsefulSends(setting), fanout + Math.log(nodes + 1) / (1 - loss)))
}

/** The sends per node. It's 0 if none can arrive, so that such a run ends. */
function countUsefulSends(setting: Omit<GossipSetting, 'rounds'>): number {
  return setting.fanout === 0 || setting.loss === 1 ? 0 : countSends(setting)
}

/** The messages that a node sends before it stops. */
export function countSends({ model, fanout, maxSends }: Omit<GossipSetting, 'rounds'>): number {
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

  constructor(setting: Omit<GossipSetting, 'rounds'>, rng: Rng) {
    this.#sendsLeft = new Float32Array(setting.nodes - setting.crashed).fill(-1)
    this.#sends = countUsefulSends(setting)
    this.#loss = setting.loss
    this.#sampler = new PeerSampler(setting.nodes, setting.fanout, rng)
    this.#rng = rng
    this.#inform(0)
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
