import type { Check, Grader, Mistake } from '#checks'
import { repliesCheck, scriptCheck } from '../../shared-checks.ts'
import { contract, convergeWithinMs, lagToleranceMs, replySchemas, requestTypes } from './bounds.ts'
import { checkConvergence } from './checks/convergence.ts'
import { checkCostReports } from './checks/cost-reports.ts'
import { checkLagReports } from './checks/lag-reports.ts'
import { checkNewestKept } from './checks/newest-kept.ts'
import { checkStoreReads } from './checks/reads.ts'
import { checkWrites } from './checks/writes.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { constantReport } from './mistakes/constant-report.ts'
import { countsRepliesAsGossip } from './mistakes/counts-answers-as-gossip.ts'
import { countsGossipedWrites } from './mistakes/counts-gossiped-writes.ts'
import { countsReceived } from './mistakes/counts-received.ts'
import { countsRounds } from './mistakes/counts-rounds.ts'
import { falsyIsMissing } from './mistakes/falsy-is-missing.ts'
import { plainObjectStore } from './mistakes/keys-in-an-object.ts'
import { uncountedMessageType } from './mistakes/leaves-out-a-kind.ts'
import { missesRetries } from './mistakes/misses-retries.ts'
import { nanOnEmpty } from './mistakes/nan-on-empty.ts'
import { neverConverges } from './mistakes/never-converges.ts'
import { replicatedKeysNotCounted } from './mistakes/own-keys-only.ts'
import { noTieBreaker } from './mistakes/tie-keeps-own.ts'
import { script } from './scenarios/script.ts'
import { measuredRuns, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  scriptCheck(script),
  {
    id: 'reads',
    name: 'Accurate, side-effect-free reads',
    validatesReads: true,
    scenarios: clusterScenarios,
    evaluate: checkStoreReads,
  },
  {
    id: 'writes',
    name: 'Writes are visible and numbered',
    isPrerequisite: true,
    scenarios: clusterScenarios,
    evaluate: checkWrites,
  },
  {
    id: 'converges',
    name: 'Converges within 5 s',
    scenarios: clusterScenarios,
    evaluate: (run) => checkConvergence(run, convergeWithinMs),
  },
  {
    id: 'newest',
    name: 'Overwritten values never return',
    scenarios: clusterScenarios,
    evaluate: (run) => checkNewestKept(run, convergeWithinMs),
  },
  {
    id: 'reports',
    name: 'Reported metrics are accurate',
    scenarios: clusterScenarios,
    slackMs: 150,
    evaluate: checkCostReports,
  },
  {
    id: 'gold',
    name: 'Reports replication lag',
    gold: true,
    scenarios: clusterScenarios,
    evaluate: (run) => checkLagReports(run, lagToleranceMs),
  },
]

const mistakes: Mistake[] = [
  nanOnEmpty,
  plainObjectStore,
  falsyIsMissing,
  countsGossipedWrites,
  countsRepliesAsGossip,
  missesRetries,
  countsRounds,
  countsReceived,
  uncountedMessageType,
  constantReport,
  replicatedKeysNotCounted,
  arrivalOrderWins,
  noTieBreaker,
  neverConverges,
]

const grader: Grader = {
  contract,
  // Another check validates the `bench_read` reply.
  replySchemas: { ...replySchemas, bench_read: { type: 'bench_read_ok', fields: { value: 'any' } } },
  featuredScenario: 'replicas-5-loss',
  writeType: requestTypes.writeType,
  scenarios,
  checks,
  mistakes,
  benchmark: { requests: requestTypes, runs: measuredRuns },
}

export default grader
