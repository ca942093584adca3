// Simulates the spread of one message when each node's periodic timer has an independent, uniform phase. Messages arrive
// at once, and wait for the receiver's next tick. Times are in intervals since the write.

import type { Rng } from '../simulator/random.ts'
import type { GossipSetting } from './delivery.ts'
import { countSends, type EpidemicRun } from './epidemic.ts'

/** `deadline` may be fractional, which cuts the last of `counts` short. `drawTime` returns undefined if the epidemic dies out. */
export function runOnTimers(
  setting: Omit<GossipSetting, 'rounds'>,
  deadline: number,
  rng: Rng,
): EpidemicRun & { drawTime(): number | undefined } {
  const { nodes, crashed, fanout, loss } = setting
  const alive = nodes - crashed
  const sends = countSends(setting)
  const wholePeriods = Math.floor(deadline)
  // Nodes are interchangeable, so numbering them by phase and picking a random source replaces an event queue.
  const phases = splitPhases(alive, deadline - wholePeriods, rng)
  const uninformed = new UninformedNodes(setting, rng)
  const sendsLeft = new Float32Array(alive)
  const counts = [1]
  let [senders, messages, onTime] = [0, 0, 1]
  const countTicks = (node: number) => wholePeriods + Number(node < phases.early)
  const informOne = (period: number, sender: number) => {
    const node = uninformed.take()
    const ticksLeft = countTicks(node) - period - Number(node < sender)
    messages += Math.min(sends, fanout * Math.max(0, ticksLeft))
    sendsLeft[node] = sends
    senders++
  }
  /** Returns the node whose tick completes the epidemic, if any. */
  const runPeriod = (period: number) => {
    for (let node = 0; node < alive; node++) {
      const left = sendsLeft[node] as number
      if (left === 0) continue
      const size = Math.min(fanout, left)
      sendsLeft[node] = left - size
      if (left === size) senders--
      const hits = uninformed.drawHits(size)
      for (let hit = 0; hit < hits; hit++) informOne(period, node)
      if (period < countTicks(node)) onTime += hits
      if (uninformed.count === 0) return node
    }
    return undefined
  }
  informOne(0, 0)
  if (alive === 1) return { counts, messages, isComplete: true, drawTime: () => 0 }
  for (let period = 0; senders > 0 && fanout > 0 && loss < 1; period++) {
    const lastSender = runPeriod(period)
    if (period < deadline) counts.push(onTime)
    if (lastSender !== undefined)
      return { counts, messages, isComplete: true, drawTime: () => period + phases.draw(lastSender) }
  }
  return { counts, messages, isComplete: false, drawTime: () => undefined }
}

/** The first `early` of `count` sorted phases are below `split`. A run needs the value of only one, which `draw` gives. */
function splitPhases(count: number, split: number, rng: Rng) {
  let early = 0
  if (split > 0) for (let node = 0; node < count; node++) if (rng() < split) early++
  const draw = (node: number) =>
    node < early
      ? split * drawSortedUniform(node, early, rng)
      : split + (1 - split) * drawSortedUniform(node - early, count - early, rng)
  return { early, draw }
}

/** The entry at `index` of `count` sorted uniform numbers. The largest of n is U^(1/n), and the rest lie below it. */
function drawSortedUniform(index: number, count: number, rng: Rng): number {
  let logarithm = 0
  for (let rank = count; rank > index; rank--) logarithm += Math.log(rng()) / rank
  return Math.exp(logarithm)
}

/** Most messages go to informed or crashed nodes, so this spends random numbers only on the others. */
class UninformedNodes {
  count: number
  readonly #ids: Int32Array
  readonly #peers: number
  readonly #loss: number
  readonly #rng: Rng
  /** A message picks an uninformed node when the probability that none has since the last pick falls to #threshold. */
  #survival = 1
  #threshold: number

  constructor({ nodes, crashed, loss }: Omit<GossipSetting, 'rounds'>, rng: Rng) {
    this.count = nodes - crashed
    this.#ids = new Int32Array(this.count)
    for (let id = 0; id < this.count; id++) this.#ids[id] = id
    this.#peers = nodes - 1
    this.#loss = loss
    this.#rng = rng
    this.#threshold = rng()
  }

  /** How many uninformed nodes receive one of `size` messages to distinct peers. */
  drawHits(size: number): number {
    let unpicked = this.count
    let hits = 0
    for (let sent = 0; sent < size; sent++) {
      this.#survival *= 1 - unpicked / (this.#peers - sent)
      if (this.#survival > this.#threshold) continue
      this.#survival = 1
      this.#threshold = this.#rng()
      unpicked--
      if (this.#loss === 0 || this.#rng() >= this.#loss) hits++
    }
    return hits
  }

  /** Removes a random node. */
  take(): number {
    const index = Math.floor(this.#rng() * this.count)
    const id = this.#ids[index] as number
    this.#ids[index] = this.#ids[--this.count] as number
    return id
  }
}
