import type { Check, Grader, Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, scriptCheck, validReadsCheck } from '../../shared-checks.ts'
import { checkPartitionStatus } from './checks/block-status.ts'
import { checkIncomingBlocked, checkOutgoingBlocked } from './checks/blocked-messages.ts'
import { checkDropCount } from './checks/drop-count.ts'
import { checkGroupConvergence } from './checks/reachable-groups.ts'
import { blocklistsAccumulate } from './mistakes/adds-instead-of-replaces.ts'
import { repliesBypassBlocklist } from './mistakes/answers-let-through.ts'
import { blocksClients } from './mistakes/blocks-clients.ts'
import { blocksIncomingOnly } from './mistakes/blocks-incoming-only.ts'
import { blocksOutgoingOnly } from './mistakes/blocks-outgoing-only.ts'
import { countsSendsOnly } from './mistakes/counts-sends-only.ts'
import { countsSendsTwice } from './mistakes/counts-sends-twice.ts'
import { dropCountResetByHeal } from './mistakes/drop-count-reset-by-heal.ts'
import { emptyListIgnored } from './mistakes/empty-list-ignored.ts'
import { gossipStopsDuringPartition } from './mistakes/idle-in-partition.ts'
import { buffersBlockedMessages } from './mistakes/kept-for-later.ts'
import { noMergeAfterHeal } from './mistakes/no-merge-after-heal.ts'
import { propagatesBlockToPeer } from './mistakes/tells-the-others.ts'
import { contract, convergenceMs, replySchemas } from './scenarios/requests.ts'
import { script } from './scenarios/script.ts'
import { scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  validReadsCheck(allScenarios, workload),
  {
    id: 'status',
    name: 'Reports the current blocklist',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkPartitionStatus,
  },
  // Runs after `status`, because the script can't tell whether a node merges blocklists or ignores an empty one.
  scriptCheck(script),
  {
    id: 'not-sent',
    name: 'Sends nothing to blocked peers',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkOutgoingBlocked,
  },
  {
    id: 'not-heard',
    name: 'Ignores messages from blocked peers',
    needsExactTiming: true,
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkIncomingBlocked,
  },
  {
    id: 'dropped',
    name: 'Counts each dropped message once',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkDropCount,
  },
  {
    id: 'groups',
    name: 'Each side converges within 3 s',
    scenarios: ['two-groups', 'generated'],
    evaluate: (run) => checkGroupConvergence(run, convergenceMs, 'partitions'),
  },
  {
    id: 'merged',
    name: 'Converges within 3 s of healing',
    scenarios: clusterScenarios,
    evaluate: (run) => checkGroupConvergence(run, convergenceMs, 'cluster'),
  },
  noPhantomValuesCheck(allScenarios, workload),
]

const mistakes: Mistake[] = [
  propagatesBlockToPeer,
  blocksClients,
  blocklistsAccumulate,
  emptyListIgnored,
  dropCountResetByHeal,
  blocksOutgoingOnly,
  blocksIncomingOnly,
  repliesBypassBlocklist,
  buffersBlockedMessages,
  countsSendsTwice,
  countsSendsOnly,
  gossipStopsDuringPartition,
  noMergeAfterHeal,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'two-groups',
  playground: {
    defaults: { partition: ({ node, nodes }) => ({ blocked: nodes.filter((other) => other !== node) }) },
  },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
