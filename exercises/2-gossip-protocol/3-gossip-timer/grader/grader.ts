import { check, defineGrader, type Run, star, subjects } from '#checks'
import { checkRandomPeers } from '#gossip'
import { periodicContract as contract, periodicReplySchemas as replySchemas } from '#scenarios'
import {
  checkAckedValuesAfterHeal,
  checkConvergenceAfterHeal,
  checkConvergenceDeadline,
  broadcastWorkload as workload,
} from '#sets'
import {
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  repliesAsDocumented,
} from '../../../shared/checks.ts'
import { challenges } from './challenges.ts'
import { deadlineMs, idleForwards, keepsInterval, pullDeadlineMs, sendsOnlyRounds } from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

const restarts = ['late-join', 'restart', 'second-restart', 'generated-restarts']
const convergence = 'Converges within 5 s despite 30% message loss, and after partitions'

const converges = (run: Run) => checkConvergenceAfterHeal(run, workload, deadlineMs)
const catchesUp = (run: Run) => checkConvergenceDeadline(run, workload, deadlineMs, 'restarted')
const othersConverge = (run: Run) => checkConvergenceDeadline(run, workload, deadlineMs, 'never-restarted')
const convergesByPull = (run: Run) => checkAckedValuesAfterHeal(run, workload, pullDeadlineMs)

/** Gossip on a timer. A round sends `gossip_sync` to K random peers. `configure` changes K and the interval. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'lossy-25',
  checks: [
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload),
    check(
      'idle-traffic',
      'Once the nodes agree, each sends only its K messages per round, plus replies',
      sendsOnlyRounds,
      { judges: idleForwards, modes: ['exact-timing', 'partial-runs'] },
    ),
    check(
      'interval',
      'Runs a round at every interval, give or take 10%, even with no values',
      keepsInterval,
      {
        judges: subjects.everyRun,
        except: ['one-active'],
        modes: ['exact-timing', 'partial-runs'],
      },
    ),
    check('convergence', convergence, converges, {
      judges: subjects.writesToSpread('broadcast'),
      only: ['lossy-2', 'lossy-25', 'isolated', 'lookalikes', 'mid-exchange', 'generated'],
      deadlineMs,
    }),
    check('convergence', convergence, othersConverge, {
      judges: subjects.writesToSpread('broadcast'),
      only: restarts,
      deadlineMs,
    }),
    check('late-join', 'A node that starts late, or restarts empty, catches up within 5 s', catchesUp, {
      judges: subjects.all(subjects.writesToSpread('broadcast'), subjects.restarts),
      only: restarts,
      deadlineMs,
    }),
    check('random-peers', 'Picks new random peers for each round', checkRandomPeers, {
      judges: subjects.forwards,
      only: ['lossy-25'],
      modes: ['no-shrink', 'exact-timing'],
      picture: 'peers',
    }),
    readsOnlyWrittenValues(workload),
    star('pull', 'Uses pull to converge within 16 s when only one node runs rounds', convergesByPull, {
      judges: subjects.writesToSpread('broadcast'),
      only: ['one-active'],
    }),
  ],
  mistakes,
  problem,
  example,
  debrief,
  answers: [{ task: '1.3', slug: 'no-neighbors' }],
  challenges,
})
