import type { Check, Grader, Mistake } from '#checks'
import { repliesCheck, scriptCheck } from '../../shared-checks.ts'
import { answers, contract, equalWithinMs, lagToleranceMs, report, requests } from './bounds.ts'
import { writesTaken } from './checks/acknowledged-writes.ts'
import { reportsAgree } from './checks/cost-reports.ts'
import { lagsAgree } from './checks/lag-reports.ts'
import { newestKept } from './checks/newest-kept.ts'
import { replicasAgree } from './checks/replicas.ts'
import { storeReadTruly } from './checks/store-reads.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { constantReport } from './mistakes/constant-report.ts'
import { countsAnswersAsGossip } from './mistakes/counts-answers-as-gossip.ts'
import { countsGossipedWrites } from './mistakes/counts-gossiped-writes.ts'
import { countsReceived } from './mistakes/counts-received.ts'
import { countsRounds } from './mistakes/counts-rounds.ts'
import { falsyIsMissing } from './mistakes/falsy-is-missing.ts'
import { keysInAnObject } from './mistakes/keys-in-an-object.ts'
import { leavesOutAKind } from './mistakes/leaves-out-a-kind.ts'
import { missesRetries } from './mistakes/misses-retries.ts'
import { nanOnEmpty } from './mistakes/nan-on-empty.ts'
import { neverConverges } from './mistakes/never-converges.ts'
import { ownKeysOnly } from './mistakes/own-keys-only.ts'
import { tieKeepsOwn } from './mistakes/tie-keeps-own.ts'
import { script } from './scenarios/talk.ts'
import { measuredRuns, scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  scriptCheck(script),
  {
    id: 'reads',
    name: 'Reads are true and change nothing',
    validatesReads: true,
    scenarios: clusters,
    evaluate: (run) => storeReadTruly(run, requests),
  },
  {
    id: 'writes',
    name: 'A write shows at once, numbered',
    isPrerequisite: true,
    scenarios: clusters,
    evaluate: (run) => writesTaken(run, requests),
  },
  {
    id: 'converges',
    name: 'After 5 s all nodes hold the same',
    scenarios: clusters,
    evaluate: (run) => replicasAgree(run, requests, equalWithinMs),
  },
  {
    id: 'newest',
    name: 'What was replaced stays away',
    scenarios: clusters,
    evaluate: (run) => newestKept(run, requests, equalWithinMs),
  },
  {
    id: 'reports',
    name: 'Reports agree with what happened',
    scenarios: clusters,
    slackMs: 150,
    evaluate: (run) => reportsAgree(run, report, requests),
  },
  {
    id: 'gold',
    name: 'Reports say how long writes took',
    gold: true,
    scenarios: clusters,
    evaluate: (run) => lagsAgree(run, report, requests, lagToleranceMs),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  nanOnEmpty,
  keysInAnObject,
  falsyIsMissing,
  constantReport,
  countsGossipedWrites,
  countsAnswersAsGossip,
  missesRetries,
  countsRounds,
  countsReceived,
  leavesOutAKind,
  ownKeysOnly,
  arrivalOrderWins,
  tieKeepsOwn,
  neverConverges,
]

const grader: Grader = {
  contract,
  featuredScenario: 'replicas-5-loss',
  writeType: requests.write,
  scenarios,
  checks,
  mistakes,
  benchmark: { requests, runs: measuredRuns },
}

export default grader
