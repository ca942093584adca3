import type { Rng } from '../../simulator/random.ts'
import type { Range } from './fault-model.ts'

/** `[build(0), …, build(count - 1)]` */
export function times<T>(count: number, build: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => build(index))
}

export function pickRandom<T>(rng: Rng, items: readonly T[]): T {
  return items[Math.floor(rng() * items.length)] as T
}

/** Gives each of a scenario's runs the next case, and starts over after the last. */
export function pickInTurn<T>(runIndex: number, cases: readonly T[]): T {
  return cases.at(runIndex % cases.length) as T
}

/** Both bounds are inclusive. */
export function randInt(rng: Rng, min: number, max: number): number {
  return min + Math.floor(rng() * (max - min + 1))
}

/** Fisher–Yates shuffle. */
export function toShuffled<T>(rng: Rng, items: readonly T[]): T[] {
  const list = [...items]
  for (let index = list.length - 1; index > 0; index--) {
    const other = randInt(rng, 0, index)
    ;[list[index], list[other]] = [list[other] as T, list[index] as T]
  }
  return list
}

const drawnValues = new WeakMap<Rng, Set<number>>()

/**
 * Values that this RNG hasn't drawn before, so they're distinct within a plan. They're short enough to read, but too large
 * to be confused with a counter in a message. A large workload has larger counters, so it gets five digits instead of four.
 */
export function randomDistinctValues(rng: Rng, count: number): number[] {
  const drawn = drawnValues.getOrInsertComputed(rng, () => new Set())
  const earlierCount = drawn.size
  const min = earlierCount + count <= 50 ? 1000 : 10_000
  while (drawn.size < earlierCount + count) drawn.add(randInt(rng, min, 10 * min - 1))
  return [...drawn].slice(earlierCount)
}

/** Maps a quantile in [0, 1) to an integer in the range, so that each order of magnitude is equally likely. */
export function scaleLogarithmically({ min, max }: Range, quantile: number): number {
  return Math.round(min * (max / min) ** quantile)
}

export function drawLogUniform(rng: Rng, range: Range): number {
  return scaleLogarithmically(range, rng())
}
