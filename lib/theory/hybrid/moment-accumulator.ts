import type { StateMoments } from './moments.ts'

/** States within a cloud differ by so much, relatively. */
const grain = 0.01

/** Puts single states together into clouds of similar ones, keeping mean and variance exact. */
export class MomentAccumulator {
  readonly #clouds = new Map<number, StateMoments>()
  readonly #alive: number

  constructor(alive: number) {
    this.#alive = alive
  }

  add(chance: number, w: number, senders: number): void {
    if (!(chance > 0)) return
    const key = cell(this.#alive - w) * 1e6 + cell(senders)
    const cloud = this.#clouds.get(key)
    if (cloud === undefined)
      this.#clouds.set(key, {
        probability: chance,
        uninformed: w,
        senders,
        uninformedVariance: 0,
        covariance: 0,
        senderVariance: 0,
      })
    else join(cloud, chance, w, senders)
  }

  /** Hands over the clouds, and is empty then. */
  drain(): StateMoments[] {
    const clouds = [...this.#clouds.values()]
    this.#clouds.clear()
    return clouds
  }
}

function cell(number: number): number {
  return Math.floor(Math.log(number) / grain)
}

/** Welford's update of weighted means and variances (West, "Updating mean and variance estimates", 1979). */
function join(cloud: StateMoments, chance: number, w: number, senders: number): void {
  const total = cloud.probability + chance
  const share = chance / total
  const [offW, offS] = [w - cloud.uninformed, senders - cloud.senders]
  cloud.uninformedVariance = (1 - share) * (cloud.uninformedVariance + share * offW * offW)
  cloud.covariance = (1 - share) * (cloud.covariance + share * offW * offS)
  cloud.senderVariance = (1 - share) * (cloud.senderVariance + share * offS * offS)
  cloud.uninformed += share * offW
  cloud.senders += share * offS
  cloud.probability = total
}
