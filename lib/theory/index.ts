// `#theory`, an entry point for exercises: the math of fanout and epidemic spread.

export { solveInfectAndDie } from './exact/infect-and-die.ts'
export { solveInfectForever } from './exact/infect-forever.ts'
export { computeReachDistribution } from './forward-once.ts'
export { computeSingleSenderMiss, findSingleSenderFanout } from './independent-fanout.ts'
