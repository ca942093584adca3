import { check, defineGrader, star, subjects } from '#checks'
import { broadcastWorkload as workload } from '#sets'
import {
  everyValueReachesEveryNode,
  readsOnlyWrittenValues,
  readsOwnWritesAtOnce,
  repliesAsDocumented,
  sendsOnlyToNeighbors,
} from '../../../shared/checks.ts'
import { original } from '../../../shared/original.ts'
import { challenges } from './challenges.ts'
import {
  beatsFloodingBy,
  flushedValues,
  flushesInTime,
  keepsAckedValues,
  sendsOnlyBatches,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

const crashes = ['crash-after-ack', 'generated-crash']
const faultFree = { except: crashes }

/**
 * Flooding in batches. `configure` sets a node's `max_batch` and `max_delay_ms`. Only the last star involves faults.
 */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'mesh-5',
  checks: [
    repliesAsDocumented(replySchemas, faultFree),
    readsOwnWritesAtOnce(workload, faultFree),
    readsOnlyWrittenValues(workload, faultFree),
    everyValueReachesEveryNode(workload, faultFree),
    check(
      'batches',
      'Sends values only in batches, with at most max_batch values in each',
      sendsOnlyBatches,
      {
        judges: subjects.messagesOfType('batch'),
        except: crashes,
        modes: ['partial-runs'],
      },
    ),
    check('flush-delay', 'No value waits at a node longer than max_delay_ms', flushesInTime, {
      judges: flushedValues,
      except: [...crashes, 'same-value-twice'],
      modes: ['exact-timing'],
    }),
    sendsOnlyToNeighbors(faultFree),
    // Values reach a node for about 1.1 s. With a 50 ms delay, it sends each neighbor at most 22 timed batches, plus 20
    // full ones for the 200 values. That's 5 × 4 × (22 + 20) = 840 forwards, under the limit of 3,200 / 3 = 1,066.
    // On the line, a burst takes 10 full batches and about 3 timed ones on each of 8 links, echoes included. That's
    // 2 × 13 × 8 = 208 forwards, under the limit of 800 / 3 = 266. Without batching, any program needs 800.
    check(
      'forwards',
      'At 200 values per second, sends at most a third as many messages as a flood',
      beatsFloodingBy(3),
      {
        judges: subjects.forwards,
        only: ['mesh-5', 'line-bursts'],
        // In real time, a program that floods causes lag itself.
        modes: ['traffic', 'partial-runs', 'loose-timing', 'no-shrink'],
      },
    ),
    // A node that skips redundant relays sends only its clients' values, in at most 21 timed batches: 5 × 4 × 21 = 420
    // forwards. A full batch adds 4, but needs ten consecutive values at one node, with probability (1/5)⁹ < 10⁻⁶.
    // Exceeding the limit of 3,200 / 7.5 = 426 would take two of those in one run. A plain batched flood takes about 460.
    star('few-forwards', 'On a busy full mesh, 200 values cost at most 426 messages', beatsFloodingBy(7.5), {
      judges: subjects.forwards,
      only: ['mesh-5'],
      modes: ['no-shrink'],
    }),
    star('durability', 'Acknowledged values survive a crash', keepsAckedValues, {
      judges: subjects.all(subjects.writesToSpread('broadcast'), subjects.crashes),
      only: crashes,
    }),
  ],
  mistakes,
  original,
  problem,
  example,
  debrief,
  challenges,
})
