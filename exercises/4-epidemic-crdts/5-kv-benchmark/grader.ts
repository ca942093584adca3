import type { Check, Grader, Mistake } from '#checks'
import { protocol, repliesCheck } from '../../shared-checks.ts'
import { contract, convergeWithinMs, lagToleranceMs, replySchemas, requestTypes } from './bounds.ts'
import { checkConvergence } from './checks/convergence.ts'
import { checkCostReports } from './checks/cost-reports.ts'
import { checkLagReports } from './checks/lag-reports.ts'
import { checkNewestKept, checkNoPhantomEntries } from './checks/newest-kept.ts'
import { checkStoreReads } from './checks/reads.ts'
import { checkWritesVisible } from './checks/writes.ts'
import { debrief } from './debrief.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { constantReport } from './mistakes/constant-report.ts'
import { countsRepliesAsGossip } from './mistakes/counts-answers-as-gossip.ts'
import { countsGossipedWrites } from './mistakes/counts-gossiped-writes.ts'
import { countsReceived } from './mistakes/counts-received.ts'
import { countsRounds } from './mistakes/counts-rounds.ts'
import { uncountedMessageType } from './mistakes/leaves-out-a-kind.ts'
import { missesRetries } from './mistakes/misses-retries.ts'
import { nanOnEmpty } from './mistakes/nan-on-empty.ts'
import { neverConverges } from './mistakes/never-converges.ts'
import { replicatedKeysNotCounted } from './mistakes/own-keys-only.ts'
import { noTieBreaker } from './mistakes/tie-keeps-own.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  { ...protocol, validatesReads: true, scenarios: allScenarios, evaluate: checkStoreReads },
  { ...protocol, isPrerequisite: true, scenarios: allScenarios, evaluate: checkWritesVisible },
  { ...protocol, scenarios: allScenarios, evaluate: checkNoPhantomEntries },
  {
    id: 'converges',
    name: 'Converges within 5 s of the last write or of healing',
    scenarios: allScenarios,
    evaluate: (run) => checkConvergence(run, convergeWithinMs),
  },
  {
    id: 'newest',
    name: 'An overwritten value never comes back',
    scenarios: allScenarios,
    evaluate: (run) => checkNewestKept(run, convergeWithinMs),
  },
  {
    id: 'reports',
    name: 'Reports exact metrics, including retries and lost messages',
    scenarios: allScenarios,
    slackMs: 150,
    evaluate: checkCostReports,
  },
  {
    id: 'gold',
    name: "Reports convergence_ms: {p50, p95, max}, the lag of peers' writes",
    isStar: true,
    scenarios: allScenarios,
    evaluate: (run) => checkLagReports(run, lagToleranceMs),
  },
]

const mistakes: Mistake[] = [
  nanOnEmpty,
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
  replySchemas,
  featuredScenario: 'replicas-5-loss',
  writeType: requestTypes.writeType,
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
