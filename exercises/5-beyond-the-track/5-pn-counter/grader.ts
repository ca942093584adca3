import { check, defineGrader } from '#checks'
import { findUnreadableStore } from '#stores'
import { availabilityCheck, prerequisite, protocolCheck, repliesCheck } from '../../shared/checks.ts'
import { convergesToTotal, readsAreIntegers, readsSumOfAdds, replyWithinMs } from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

/** A counter that accepts positive and negative deltas, under loss, duplication, reordering and partitions. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'add',
  scenarios,
  featuredScenario: 'partition',
  checks: [
    availabilityCheck(replySchemas, replyWithinMs),
    repliesCheck(replySchemas),
    protocolCheck(prerequisite(findUnreadableStore)),
    protocolCheck(prerequisite(readsAreIntegers)),
    check('valid-reads', 'Every read is the sum of some of the adds so far', readsSumOfAdds, {
      modes: ['partial-runs'],
    }),
    check('convergence', 'Converges to the sum of all adds within 5 s of healing', convergesToTotal),
  ],
  mistakes,
  problem,
  debrief,
})
