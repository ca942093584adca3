import { check, defineGrader, type Run, subjects } from '#checks'
import { broadcastWorkload as workload } from '#sets'
import {
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  repliesAsDocumented,
} from '../../../shared/checks.ts'
import {
  blockedArrivals,
  blocksInbound,
  blocksOutbound,
  contract,
  converges,
  replySchemas,
  requestsWhileBlocking,
  staysAvailable,
  valuesDueIn,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

const eachSideConverges = (run: Run) => converges(run, 'group')
const clusterConverges = (run: Run) => converges(run, 'cluster')

/** The program simulates the partition itself: `partition` replaces a node's blocklist, and `heal` clears it. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'two-groups',
  checks: [
    check('available', 'Stays available during a partition', staysAvailable, {
      judges: requestsWhileBlocking,
    }),
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload),
    check('blocks-outbound', 'Sends nothing to a blocked peer, not even a reply', blocksOutbound, {
      judges: subjects.all(subjects.replies('partition'), subjects.messages),
      modes: ['partial-runs'],
    }),
    check('blocks-inbound', 'Discards every message from a blocked peer, even a reply', blocksInbound, {
      judges: blockedArrivals,
      // A value such as 1 can't be told from a sequence number.
      except: ['lookalikes'],
      modes: ['exact-timing', 'partial-runs', 'searches-messages'],
    }),
    check('group-convergence', 'Each side of a partition converges within 3 s', eachSideConverges, {
      judges: valuesDueIn('group'),
      only: ['two-groups', 'moving-partition', 'two-pairs', 'shortened-list', 'generated'],
    }),
    check('convergence', 'Converges within 3 s of healing', clusterConverges, {
      judges: valuesDueIn('cluster'),
      except: ['moving-partition', 'two-pairs', 'shortened-list', 'generated-large'],
      deadlineMs: 3000,
    }),
    readsOnlyWrittenValues(workload),
  ],
  mistakes,
  problem,
  example,
  debrief,
  playground: {
    defaults: { partition: ({ node, nodes }) => ({ blocked: nodes.filter((other) => other !== node) }) },
  },
})
