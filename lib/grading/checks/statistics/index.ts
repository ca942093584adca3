// `#statistics`, an entry point for exercises. It's separate from `#checks` so that other graders don't load mathjs.

export { lgamma } from 'mathjs/number'
export { binomialBounds } from './binomial-bounds.ts'
export { chernoffBound } from './chernoff-bound.ts'
export { chiSquareTail, pearsonChiSquare } from './chi-square.ts'
export { chiSquareCriticalValue } from './chi-square-critical-value.ts'
export { gammaTail } from './gamma-tail.ts'
