import { chiSquareTail } from './chi-square.ts'

/** Inverts `chiSquareTail` by bisection. */
export function chiSquareCriticalValue(degreesOfFreedom: number, probability: number): number {
  if (!(probability > 0 && probability < 1)) throw new RangeError(`${probability} is not between 0 and 1`)
  let low = 0
  let high = degreesOfFreedom
  while (chiSquareTail(high, degreesOfFreedom) > probability) high *= 2
  // Stop when the bounds are adjacent floating-point numbers.
  for (let middle = high / 2; middle > low && middle < high; middle = (low + high) / 2) {
    if (chiSquareTail(middle, degreesOfFreedom) > probability) low = middle
    else high = middle
  }
  return high
}
