// `#theory`, an entry point for exercises: the math of fanout and epidemic spread.

export { fillBinomialPmf } from './binomial.ts'
export { computeReachDistribution } from './forward-once.ts'
export { computeSingleSenderMiss, findSingleSenderFanout, meetsTargetExactly } from './independent-fanout.ts'
export { solveInfectAndDie } from './infect-and-die.ts'
export { solveInfectForever } from './infect-forever.ts'
