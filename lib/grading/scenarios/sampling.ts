import type { Rng } from '../../simulator/random.ts'
import type { Range } from './fault-model.ts'

/** `[build(0), …, build(count - 1)]` */
export function times<T>(count: number, build: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, index) => build(index))
}

export function pickRandom<T>(rng: Rng, items: readonly T[]): T {
  return items[Math.floor(rng() * items.length)] as T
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

/** The values are large so that they can't be confused with other numbers in a message, such as hop counts. */
export function randomDistinctValues(rng: Rng, count: number): number[] {
  const chosen = new Set<number>()
  while (chosen.size < count) chosen.add(randInt(rng, 1000, 999_999))
  return [...chosen]
}

/** Maps a quantile in [0, 1) to an integer in the range, so that each order of magnitude is equally likely. */
export function scaleLogarithmically({ min, max }: Range, quantile: number): number {
  return Math.round(min * (max / min) ** quantile)
}

export function drawLogUniform(rng: Rng, range: Range): number {
  return scaleLogarithmically(range, rng())
}
