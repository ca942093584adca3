import { check, checkAvailability, defineGrader, type Run, subjects } from '#checks'
import { convergeWithinMs, replyWithinMs } from '#scenarios'
import { checkConvergenceAfterHeal, checkMergeLaws, checkSetModel, checkSetReads } from '#sets'
import {
  protocolCheck,
  readsOnlyWrittenValues,
  readsOwnAckedWrites,
  readValidator,
  repliesAsDocumented,
} from '../../../shared/checks.ts'
import { rejectsRemovesOfAbsentElements } from '../../../shared/sets.ts'
import { challenges } from './challenges.ts'
import {
  contract,
  laws,
  removalsConverge,
  replySchemas,
  staysRemoved,
  twoPhaseSet,
  workload,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

const withoutGossip = ['script', 'permutations', 'random-histories']

const permanence = "An element stays until it's removed, and then never returns"
const convergence = 'Converges within 5 s of a write or of healing'

const hasValidReads = readValidator((run) => checkSetReads(run, twoPhaseSet))
const matchesModel = (run: Run) => checkSetModel(run, twoPhaseSet)
const addsConverge = (run: Run) => checkConvergenceAfterHeal(run, workload, convergeWithinMs)
const obeysLaws = (run: Run) => checkMergeLaws(run, laws)
const repliesInTime = (run: Run) => checkAvailability(run, replySchemas, replyWithinMs)

/** A two-phase set, under loss, duplication, reordering and partitions. Clients also `remove` elements, for good. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'add',
  replicas: twoPhaseSet,
  scenarios,
  limitRuns,
  featuredScenario: 'partition',
  checks: [
    repliesAsDocumented(replySchemas),
    // Before the other checks, in which a number that comes back as a string would look like a lost element.
    readsOnlyWrittenValues(workload),
    rejectsRemovesOfAbsentElements(twoPhaseSet, { checksModel: true }),
    protocolCheck(
      'A read comes from memory, and an element stays in it until a client removes it.',
      hasValidReads,
    ),
    readsOwnAckedWrites(workload),
    check('stays-removed', permanence, staysRemoved, {
      judges: subjects.discardedValues,
      modes: ['partial-runs'],
    }),
    check('stays-removed', permanence, matchesModel, { judges: subjects.discardedValues }),
    check('merge-laws', 'Merging is commutative, associative and idempotent', obeysLaws, {
      judges: subjects.storedValues,
      only: ['permutations'],
    }),
    check('available', 'Replies within 100 ms, even during a partition', repliesInTime, {
      judges: subjects.requestsInPartition,
      modes: ['partial-runs'],
    }),
    check('convergence', convergence, removalsConverge, {
      judges: subjects.writesToSpread('add', 'merge'),
      except: withoutGossip,
      deadlineMs: convergeWithinMs,
    }),
    check('convergence', convergence, addsConverge, {
      judges: subjects.writesToSpread('add', 'merge'),
      except: withoutGossip,
      deadlineMs: convergeWithinMs,
    }),
  ],
  mistakes,
  problem,
  example,
  debrief,
  challenges,
  playground: { defaults: { merge: () => ({ remove_set: [] }) } },
})
