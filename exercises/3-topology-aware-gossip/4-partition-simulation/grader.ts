import { check, defineGrader, type Run } from '#checks'
import { broadcastWorkload as workload } from '#sets'
import {
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  repliesAsDocumented,
} from '../../shared/checks.ts'
import { blocksInbound, blocksOutbound, contract, converges, replySchemas, staysAvailable } from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, problem, scenarios } from './scenarios.ts'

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
    check('available', 'Stays available during a partition', staysAvailable),
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload),
    check('blocks-outbound', 'Sends nothing to a blocked peer, not even a reply', blocksOutbound, {
      modes: ['partial-runs'],
    }),
    check('blocks-inbound', 'Discards every message from a blocked peer, even a reply', blocksInbound, {
      modes: ['exact-timing', 'partial-runs', 'searches-messages'],
    }),
    check('group-convergence', 'Each side of a partition converges within 3 s', eachSideConverges, {
      only: ['two-groups', 'generated'],
    }),
    check('convergence', 'Converges within 3 s of healing', clusterConverges, {
      except: ['generated-large'],
      deadlineMs: 3000,
    }),
    readsOnlyWrittenValues(workload),
  ],
  mistakes,
  problem,
  debrief,
  playground: {
    defaults: { partition: ({ node, nodes }) => ({ blocked: nodes.filter((other) => other !== node) }) },
  },
})
