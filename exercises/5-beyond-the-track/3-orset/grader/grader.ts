import { check, checkAvailability, defineGrader, type Run, star, subjects } from '#checks'
import { convergeWithinMs, replyWithinMs } from '#scenarios'
import { checkNoPhantoms, checkSetConvergence, checkSetReads } from '#sets'
import {
  protocolCheck,
  readsOwnAckedWrites,
  readValidator,
  repliesAsDocumented,
} from '../../../shared/checks.ts'
import { rejectsRemovesOfAbsentElements } from '../../../shared/sets.ts'
import { contract, limitsMessageGrowth, orSet, replySchemas, workload } from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

// Phantoms come first, because a number that comes back as a string would otherwise look like a lost element.
const hasValidReads = readValidator((run) => [checkNoPhantoms(run, workload), checkSetReads(run, orSet)])
const repliesInTime = (run: Run) => checkAvailability(run, replySchemas, replyWithinMs)

/**
 * An observed-remove set, under network faults and skewed clocks. A remove cancels only the adds that its node has
 * seen.
 */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'add',
  replicas: orSet,
  scenarios,
  limitRuns,
  featuredScenario: 'partition',
  checks: [
    repliesAsDocumented(replySchemas),
    protocolCheck(
      'A read comes from memory, and has each added element once, until a client removes it.',
      hasValidReads,
    ),
    rejectsRemovesOfAbsentElements(orSet, { checksModel: false }),
    readsOwnAckedWrites(workload),
    check('available', 'Replies within 100 ms, even during a partition', repliesInTime, {
      judges: subjects.requestsInPartition,
      modes: ['partial-runs'],
    }),
    check(
      'convergence',
      'Converges within 5 s of the last write or of healing, and adds win',
      (run) => checkSetConvergence(run, orSet),
      { judges: subjects.writesToSpread('add'), deadlineMs: convergeWithinMs },
    ),
    star(
      'message-growth',
      'Messages grow by at most 50% while the same elements are removed and added for 24 s',
      limitsMessageGrowth,
      { judges: subjects.messages, only: ['churn'], modes: ['no-shrink'] },
    ),
  ],
  mistakes,
  problem,
  example,
  debrief,
  answers: [{ task: '4.2', slug: 'late-tombstone' }],
})
