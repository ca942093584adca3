import { check, defineGrader, type Run } from '#checks'
import { convergeWithinMs, replyWithinMs } from '#scenarios'
import { checkConvergenceAfterHeal } from '#sets'
import {
  ackedWritesVisibleCheck,
  availabilityCheck,
  everyScheduleStar,
  mergeLawsCheck,
  noPhantomValuesCheck,
  repliesCheck,
  validReadsCheck,
} from '../../shared/checks.ts'
import { contract, laws, neverShrinks, replySchemas, workload } from './checks.ts'
import { debrief } from './debrief.ts'
import { challenge, mistakes } from './mistakes.ts'
import { problem, scenarios, schedules } from './scenarios.ts'

const converges = (run: Run) => checkConvergenceAfterHeal(run, workload, convergeWithinMs)

/** A grow-only set, under loss, duplication, reordering and partitions. Clients send `add`, `merge` and `read`. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'add',
  scenarios,
  featuredScenario: 'partition',
  checks: [
    // These two come first, because a wrong merge usually breaks the protocol too.
    check('grow-only', "A node's set never shrinks", neverShrinks),
    mergeLawsCheck(laws, { only: ['permutations', 'merge-laws'] }),
    repliesCheck(replySchemas),
    validReadsCheck(workload),
    noPhantomValuesCheck(workload),
    ackedWritesVisibleCheck(workload),
    availabilityCheck(replySchemas, replyWithinMs),
    check('convergence', 'Converges within 5 s of a write or of healing', converges, {
      except: ['script', 'permutations', 'merge-laws'],
    }),
    everyScheduleStar,
  ],
  mistakes,
  challenge,
  problem,
  debrief,
  schedules,
})
