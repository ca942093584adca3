import {
  type Check,
  checkAckedValuesAfterHeal,
  checkConvergenceDeadline,
  checkNoLostValues,
  type Grader,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, scriptCheck, validReadsCheck } from '../../shared-checks.ts'
import { answers, contract, defaults, loss, withinMs } from './bounds.ts'
import { onlyRounds } from './checks/only-rounds.ts'
import { roundsAsAnswered } from './checks/round-answers.ts'
import { keepsRhythm } from './checks/round-interval.ts'
import { newCountsAreRight } from './checks/sync-counts.ts'
import { awaitsEachPeer } from './mistakes/awaits-each-peer.ts'
import { configureIgnoredByRunningTimer } from './mistakes/configure-ignored-by-running-timer.ts'
import { newCountCountsAll } from './mistakes/new-count-counts-all.ts'
import { noTimer } from './mistakes/no-timer.ts'
import { pushesOnlyNew } from './mistakes/pushes-only-new.ts'
import { timerDriftPileup } from './mistakes/timer-drift-pileup.ts'
import { scenarios, script } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  scriptCheck(script),
  validReadsCheck(everywhere, workload),
  {
    id: 'new-count',
    name: 'new_count counts only what was new',
    needsExactTiming: true,
    scenarios: everywhere,
    evaluate: newCountsAreRight,
  },
  {
    id: 'idle',
    name: 'Without news, K requests a round',
    needsExactTiming: true,
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => onlyRounds(run, defaults, 'gossip_sync'),
  },
  {
    id: 'asked-rounds',
    name: 'A round that is asked for is made',
    needsExactTiming: true,
    scenarios: everywhere,
    evaluate: roundsAsAnswered,
  },
  {
    id: 'rhythm',
    name: 'Rounds come each interval, ±10 %',
    needsExactTiming: true,
    scenarios: everywhere.filter((name) => name !== 'one-active'),
    acceptsPartialRuns: true,
    evaluate: (run) => keepsRhythm(run, defaults, 'gossip_sync'),
  },
  {
    id: 'timer-alone',
    name: 'The timer alone spreads values',
    scenarios: ['timer-alone'],
    evaluate(run) {
      const { length: nodes } = run.trace.plan.nodes
      return checkAckedValuesAfterHeal(run, workload, withinMs({ nodes, loss: 0 }))
    },
  },
  {
    id: 'in-time',
    name: 'Values spread in spite of losses',
    scenarios: ['lossy-2', 'lossy-25'],
    evaluate(run) {
      const { length: nodes } = run.trace.plan.nodes
      const known = checkConvergenceDeadline(run, workload, withinMs({ nodes, loss }))
      return known.kind === 'fails' ? known : checkNoLostValues(run, workload)
    },
  },
  {
    id: 'late-join',
    name: 'Who starts late learns everything',
    scenarios: ['late-join'],
    evaluate(run) {
      const { length: nodes } = run.trace.plan.nodes
      return checkConvergenceDeadline(run, workload, withinMs({ nodes, loss: 0 }))
    },
  },
  noPhantomValuesCheck(clusters, workload),
  {
    id: 'pull',
    name: 'Who is never told learns by asking',
    gold: true,
    scenarios: ['one-active'],
    evaluate(run) {
      const { length: nodes } = run.trace.plan.nodes
      return checkAckedValuesAfterHeal(run, workload, withinMs({ nodes, active: 1 }))
    },
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  noTimer,
  awaitsEachPeer,
  configureIgnoredByRunningTimer,
  timerDriftPileup,
  pushesOnlyNew,
  newCountCountsAll,
]

const grader: Grader = {
  contract,
  featuredScenario: 'lossy-25',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
