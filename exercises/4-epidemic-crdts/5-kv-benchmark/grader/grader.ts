import { check, defineGrader, star, subjects } from '#checks'
import { convergeWithinMs } from '#scenarios'
import {
  protocolCheck,
  readValidator,
  repliesAsDocumented,
  withoutConsequences,
} from '../../../shared/checks.ts'
import { storesOnlyWrittenValues } from '../../../shared/stores.ts'
import {
  converges,
  neverReverts,
  readsMatchStore,
  reportsDelaySummary,
  reportsDelays,
  reportsExactCounts,
  writesAreVisible,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { neverUnderstatesLag, reportedLag, reportsSmallLag } from './lag.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

const delaysName = 'Reports the median, 95th percentile and maximum time for a write to arrive'
const lagName = 'Reports lag_ms, a bound on how stale this replica may be'

const requiredChecks = [
  repliesAsDocumented(replySchemas),
  protocolCheck(
    'A read returns the stored value, without changing any state.',
    readValidator(readsMatchStore),
  ),
  protocolCheck(
    "A node's reads include every write that the node has acknowledged.",
    withoutConsequences(writesAreVisible),
  ),
  protocolCheck(
    'Store only values that a client wrote and that reached the node in messages.',
    storesOnlyWrittenValues,
  ),
  // A value that comes back also keeps replicas from converging, so it's reported first.
  check('no-reverts', 'An overwritten value never comes back', neverReverts, {
    judges: subjects.discardedValues,
    modes: ['partial-runs'],
  }),
  check('convergence', "Converges within 5 s of a key's last write or of healing", converges, {
    judges: subjects.writesToSpread('bench_write'),
    deadlineMs: convergeWithinMs,
  }),
  check('metrics', 'Reports exact metrics, including retries and lost messages', reportsExactCounts, {
    judges: subjects.all(subjects.replies('bench_report'), subjects.storedValues),
    modes: ['loose-timing', 'partial-runs'],
  }),
  check('convergence-time', delaysName, reportsDelaySummary, {
    judges: subjects.all(subjects.replies('bench_report'), subjects.messages, subjects.storedValues),
    modes: ['partial-runs'],
  }),
  check('convergence-time', delaysName, reportsDelays, {
    judges: subjects.all(subjects.replies('bench_report'), subjects.messages, subjects.storedValues),
    modes: ['exact-timing'],
  }),
]

/**
 * A last-writer-wins store, under loss and partitions. `bench_report` returns a node's counts of writes, messages and
 * keys, and how long other nodes' writes took to reach it. For the star, it also bounds how stale the node may be.
 */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'bench_write',
  replicas: { kind: 'register-store', conflicts: 'last-writer-wins' },
  scenarios,
  limitRuns,
  featuredScenario: 'replicas-5-loss',
  checks: [
    ...requiredChecks.map((required) => ({ ...required, except: ['lag'] })),
    star('lag', lagName, reportsSmallLag, {
      judges: subjects.replies('bench_report'),
      only: ['lag'],
      modes: ['exact-timing'],
    }),
    star('lag', lagName, neverUnderstatesLag, { judges: reportedLag, modes: ['exact-timing'] }),
  ],
  mistakes,
  problem,
  example,
  debrief,
})
