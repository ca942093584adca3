import { check, checkAvailability, defineGrader, type Run, subjects } from '#checks'
import { convergeWithinMs, replyWithinMs } from '#scenarios'
import { checkConvergenceAfterHeal, checkMergeLaws } from '#sets'
import {
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  readsOwnAckedWrites,
  repliesAsDocumented,
} from '../../../shared/checks.ts'
import { contract, laws, neverShrinks, replySchemas, workload } from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

const converges = (run: Run) => checkConvergenceAfterHeal(run, workload, convergeWithinMs)
const obeysLaws = (run: Run) => checkMergeLaws(run, laws)
const repliesInTime = (run: Run) => checkAvailability(run, replySchemas, replyWithinMs)

/** A grow-only set, under loss, duplication, reordering and partitions. Clients send `add`, `merge` and `read`. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'add',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'partition',
  checks: [
    // These two come first, because a wrong merge usually breaks the protocol too.
    check('grow-only', "A node's set never shrinks", neverShrinks, {
      judges: subjects.storedValues,
      modes: ['partial-runs'],
    }),
    check('merge-laws', 'Merging is commutative, associative and idempotent', obeysLaws, {
      judges: subjects.storedValues,
      only: ['permutations', 'merge-laws'],
    }),
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload),
    readsOnlyWrittenValues(workload),
    readsOwnAckedWrites(workload),
    check('available', 'Replies within 100 ms, even during a partition', repliesInTime, {
      judges: subjects.requestsInPartition,
      modes: ['partial-runs'],
    }),
    check('convergence', 'Converges within 5 s of a write or of healing', converges, {
      judges: subjects.writesToSpread('add', 'merge'),
      except: ['script', 'permutations', 'merge-laws'],
      deadlineMs: convergeWithinMs,
    }),
  ],
  mistakes,
  original: {
    name: "Maelstrom's g-set workload",
    test: { workload: 'g-set', timeLimit: 20, rate: 10, nemesis: 'partition' },
  },
  problem,
  example,
  debrief,
})
