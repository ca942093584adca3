import { check, defineGrader, star } from '#checks'
import { prerequisite, protocolCheck, readValidator, repliesAsDocumented } from '../../shared/checks.ts'
import {
  converges,
  neverReverts,
  readsMatchStore,
  reportsExactCounts,
  reportsLag,
  storesOnlyWrittenValues,
  writesAreVisible,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

/**
 * A last-writer-wins store, under loss and partitions. `bench_report` returns a node's counts of writes, messages and
 * keys.
 */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'bench_write',
  scenarios,
  featuredScenario: 'replicas-5-loss',
  checks: [
    repliesAsDocumented(replySchemas),
    protocolCheck(
      'A read returns the stored value, without changing any state.',
      readValidator(readsMatchStore),
    ),
    protocolCheck(
      "A node's reads include every write that the node has acknowledged.",
      prerequisite(writesAreVisible),
    ),
    protocolCheck(
      'Store only values that a client wrote and that reached the node in messages.',
      storesOnlyWrittenValues,
    ),
    check('convergence', 'Converges within 5 s of the last write or of healing', converges, {
      deadlineMs: 5000,
    }),
    check('no-reverts', 'An overwritten value never comes back', neverReverts, { modes: ['partial-runs'] }),
    check('metrics', 'Reports exact metrics, including retries and lost messages', reportsExactCounts, {
      modes: ['loose-timing', 'partial-runs'],
    }),
    star('replication-lag', "Reports convergence_ms: {p50, p95, max}, the lag of peers' writes", reportsLag),
  ],
  mistakes,
  problem,
  debrief,
})
