import { check, defineGrader, type Run } from '#checks'
import { convergeWithinMs, replyWithinMs } from '#scenarios'
import { checkConvergenceAfterHeal, checkSetModel, checkSetReads } from '#sets'
import {
  ackedWritesVisibleCheck,
  availabilityCheck,
  everyScheduleStar,
  mergeLawsCheck,
  noPhantomValuesCheck,
  protocolCheck,
  readValidator,
  repliesCheck,
  validReadsCheck,
} from '../../shared/checks.ts'
import { removeRepliesCheck } from '../../shared/sets.ts'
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
import { mistakes } from './mistakes.ts'
import { problem, scenarios, schedules } from './scenarios.ts'

const withoutGossip = ['script', 'permutations', 'random-histories']

const permanence = "An element stays until it's removed, and then never returns"
const convergence = 'Converges within 5 s of a write or of healing'

const hasValidReads = readValidator((run) => checkSetReads(run, twoPhaseSet))
const matchesModel = (run: Run) => checkSetModel(run, twoPhaseSet)
const addsConverge = (run: Run) => checkConvergenceAfterHeal(run, workload, convergeWithinMs)

/** A two-phase set, under loss, duplication, reordering and partitions. Clients also `remove` elements, for good. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'add',
  scenarios,
  featuredScenario: 'partition',
  checks: [
    repliesCheck(replySchemas),
    // Before the other checks, in which a number that comes back as a string would look like a lost element.
    noPhantomValuesCheck(workload),
    removeRepliesCheck,
    { ...validReadsCheck(workload), ...protocolCheck(hasValidReads) },
    ackedWritesVisibleCheck(workload),
    check('stays-removed', permanence, staysRemoved),
    check('stays-removed', permanence, matchesModel, {
      only: [...withoutGossip, 'generated', 'generated-long'],
    }),
    mergeLawsCheck(laws, { only: ['permutations'] }),
    availabilityCheck(replySchemas, replyWithinMs),
    check('convergence', convergence, removalsConverge, { except: withoutGossip }),
    check('convergence', convergence, addsConverge, { except: withoutGossip }),
    everyScheduleStar,
  ],
  mistakes,
  problem,
  debrief,
  schedules,
  playground: { defaults: { merge: () => ({ remove_set: [] }) } },
})
