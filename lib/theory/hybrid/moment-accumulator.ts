import { createMoments, type StateMoments } from './moments.ts'

/** Buckets are logarithmic, so states in the same bucket differ by about 1% at most. */
const bucketWidth = 0.01

/** Groups similar states into buckets, preserving their mean and variance. */
export class MomentAccumulator {
  readonly #buckets = new Map<number, StateMoments>()
  readonly #alive: number

  constructor(alive: number) {
    this.#alive = alive
  }

  add(probability: number, uninformed: number, senders: number): void {
    if (!(probability > 0)) return
    const key = getBucketIndex(this.#alive - uninformed) * 1e6 + getBucketIndex(senders)
    const bucket = this.#buckets.get(key)
    if (bucket === undefined) this.#buckets.set(key, createMoments(probability, uninformed, senders))
    else addToBucket(bucket, probability, uninformed, senders)
  }

  drain(): StateMoments[] {
    const buckets = [...this.#buckets.values()]
    this.#buckets.clear()
    return buckets
  }
}

function getBucketIndex(count: number): number {
  return Math.floor(Math.log(count) / bucketWidth)
}

/** Welford's update of weighted means and variances (West, "Updating mean and variance estimates", 1979). */
function addToBucket(bucket: StateMoments, probability: number, uninformed: number, senders: number): void {
  const total = bucket.probability + probability
  const weight = probability / total
  const uninformedDelta = uninformed - bucket.uninformed
  const senderDelta = senders - bucket.senders
  bucket.uninformedVariance =
    (1 - weight) * (bucket.uninformedVariance + weight * uninformedDelta * uninformedDelta)
  bucket.covariance = (1 - weight) * (bucket.covariance + weight * uninformedDelta * senderDelta)
  bucket.senderVariance = (1 - weight) * (bucket.senderVariance + weight * senderDelta * senderDelta)
  bucket.uninformed += weight * uninformedDelta
  bucket.senders += weight * senderDelta
  bucket.probability = total
}
