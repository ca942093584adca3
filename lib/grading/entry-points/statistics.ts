// `#statistics`, an entry point for exercises. It's separate from `#checks` so that other graders don't load mathjs.

export { lgamma } from 'mathjs/number'
export { binomialBounds } from '../checks/statistics/binomial-bounds.ts'
export { chernoffBound } from '../checks/statistics/chernoff-bound.ts'
export { chiSquareCriticalValue, chiSquareTail, pearsonChiSquare } from '../checks/statistics/chi-square.ts'
export { gammaTail } from '../checks/statistics/gamma-tail.ts'
