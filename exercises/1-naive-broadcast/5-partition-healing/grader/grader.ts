import { check, checkAvailability, defineGrader, type Run, star, subjects } from '#checks'
import {
  broadcastContract as contract,
  lineTopology,
  broadcastReplySchemas as replySchemas,
} from '#scenarios'
import { checkConvergenceAfterHeal, broadcastWorkload as workload } from '#sets'
import {
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  repliesAsDocumented,
} from '../../../shared/checks.ts'
import { challenges } from './challenges.ts'
import {
  blockedForwards,
  healWithinMs,
  limitsPartitionTraffic,
  limitsRetryRate,
  quietPartitions,
  replyWithinMs,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

const repliesInTime = (run: Run) => checkAvailability(run, replySchemas, replyWithinMs)
const convergesInTime = (run: Run) => checkConvergenceAfterHeal(run, workload, healWithinMs)

/** Broadcast that survives message loss and partitions, by anti-entropy or retries. Nodes never crash. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'partitioned-line',
  checks: [
    check('available', 'Replies within 1 s, even during a partition', repliesInTime, {
      judges: subjects.requestsInPartition,
      modes: ['partial-runs'],
    }),
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload),
    check('convergence', 'Converges within 5 s of healing', convergesInTime, {
      judges: subjects.writesToSpread('broadcast'),
      modes: ['loose-timing'],
      deadlineMs: healWithinMs,
    }),
    readsOnlyWrittenValues(workload),
    check(
      'retry-rate',
      'Repeats a value or message at most 20 times per second on a blocked link',
      limitsRetryRate,
      {
        judges: blockedForwards,
        // A value such as 1 can't be told from a sequence number.
        except: ['lookalikes'],
        modes: ['traffic', 'partial-runs', 'searches-messages'],
      },
    ),
    star(
      'partition-traffic',
      'An idle node sends at most 10 messages per second during a partition',
      limitsPartitionTraffic,
      {
        judges: quietPartitions,
        // Between back-to-back partitions, a node may send a burst to catch up. In a one-way partition, it
        // may have to reply to every retry.
        except: ['generated', 'one-way'],
      },
    ),
  ],
  mistakes,
  original: {
    name: "Fly.io's exercise 3c",
    test: { workload: 'broadcast', nodeCount: 5, timeLimit: 20, rate: 10, nemesis: 'partition' },
  },
  problem,
  example,
  debrief,
  challenges,
  playground: { topology: lineTopology },
})
