import { check, defineGrader, star, subjects } from '#checks'
import {
  broadcastContract as contract,
  lineTopology,
  broadcastReplySchemas as replySchemas,
} from '#scenarios'
import { broadcastWorkload as workload } from '#sets'
import {
  everyValueReachesEveryNode,
  keepsNumbersAndStringsApart,
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  repliesAsDocumented,
  sendsOnlyToNeighbors,
  trafficStopsAfterLastRequest,
} from '../../../shared/checks.ts'
import { original } from '../../../shared/original.ts'
import { challenges } from './challenges.ts'
import { limitsForwards, skipsSender } from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios, script } from './scenarios.ts'

/** Flooding on a reliable network. A forward is any message between nodes other than a reply. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'grid-5x5',
  checks: [
    repliesAsDocumented(replySchemas),
    keepsNumbersAndStringsApart(script),
    readsAtOnceWithoutSideEffects(workload),
    readsOnlyWrittenValues(workload),
    everyValueReachesEveryNode(workload),
    // 2 s is far longer than the slowest flood in these scenarios, which takes 24 hops of 10 ms.
    trafficStopsAfterLastRequest({ withinMs: 2000 }),
    sendsOnlyToNeighbors({ except: ['one-node'] }),
    check('forwards', 'A value costs at most two messages per link, not counting replies', limitsForwards, {
      judges: subjects.forwards,
      except: ['one-node'],
      modes: ['traffic', 'partial-runs'],
    }),
    star('no-echo', 'Never sends a value back to the node that it came from', skipsSender, {
      judges: subjects.forwards,
      except: ['one-node'],
    }),
  ],
  teachesTopology: true,
  mistakes,
  original,
  problem,
  example,
  debrief,
  challenges,
  playground: { topology: lineTopology },
})
