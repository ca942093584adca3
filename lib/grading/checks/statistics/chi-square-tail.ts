import { gammaTail } from './gamma-tail.ts'

/** P(X ≥ x) for a χ²-distributed X (Abramowitz and Stegun, 26.4.19). */
export function chiSquareTail(x: number, degreesOfFreedom: number): number {
  return x <= 0 ? 1 : gammaTail(degreesOfFreedom / 2, x / 2)
}
