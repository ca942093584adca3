import { applyRule, type CheckOptions, check, defineGrader, type Rule, subjects } from '#checks'
import { broadcastWorkload as workload } from '#sets'
import { protocolCheck, readsAtOnceWithoutSideEffects, repliesAsDocumented } from '../../../shared/checks.ts'
import {
  forwardsOnce,
  matchesCoverageTheory,
  peerChoices,
  readsReceivedValues,
  selectsPairsUniformly,
  selectsPeersUniformly,
  sendsOnlyGossip,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { selectsIndependently, selectsUniformlyForEachSender } from './independence.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

/** A statistic is about the whole run, however early the choices that illustrate it. */
const judgedAtEnd =
  (rule: Rule): Rule =>
  (run) => {
    const finding = applyRule(rule, run)
    return finding.kind === 'fails' ? { ...finding, at: run.trace.end.at } : finding
  }

const uniformityCheck = (rule: Rule, options: CheckOptions) =>
  check('uniform-peers', 'Picks peers with a new, fair draw for each value', rule, {
    judges: peerChoices,
    picture: 'peers',
    ...options,
  })

/** Forward-once gossip on a reliable network. The fanout K starts at 2, and `configure` changes it. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'reconfigured',
  checks: [
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload, { except: ['many-values'] }),
    protocolCheck(
      'A read returns exactly the values that the node has received, once each.',
      readsReceivedValues,
    ),
    check('only-gossip', 'Sends peers only gossip messages, with one value each', sendsOnlyGossip, {
      judges: subjects.forwards,
      modes: ['partial-runs'],
    }),
    check(
      'forward-once',
      'Forwards a new value to K other peers within 50 ms, and never again',
      forwardsOnce,
      { judges: subjects.everyRun, modes: ['exact-timing', 'partial-runs'] },
    ),
    // Statistical tests of how often each peer and each pair is picked, and of how many nodes a value reaches.
    // A correct program fails them by chance less than once in a million runs.
    uniformityCheck(selectsPeersUniformly, { only: ['mesh-5', 'many-values'] }),
    // Shrinking would reduce the sample size.
    uniformityCheck(judgedAtEnd(selectsPairsUniformly), { only: ['many-values'], modes: ['no-shrink'] }),
    uniformityCheck(judgedAtEnd(matchesCoverageTheory), { only: ['many-values'], modes: ['no-shrink'] }),
    // These biases cancel out in a picture of each peer's total.
    ...[selectsUniformlyForEachSender, selectsIndependently].map((rule) =>
      uniformityCheck(judgedAtEnd(rule), {
        only: ['many-values'],
        modes: ['no-shrink'],
        picture: 'sequence',
      }),
    ),
  ],
  mistakes,
  problem,
  example,
  debrief,
  playground: { nodes: 8, defaults: { configure: () => ({ fanout: 3 }) } },
})
