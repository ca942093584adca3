import type { Check, Grader, Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, scriptCheck, validReadsCheck } from '../../shared-checks.ts'
import { countsDrops } from './checks/block-counts.ts'
import { statusTellsBlocks } from './checks/block-status.ts'
import { hearsNothingFromBlocked, sendsNothingToBlocked } from './checks/blocked-messages.ts'
import { groupsAgree } from './checks/reachable-groups.ts'
import { addsInsteadOfReplaces } from './mistakes/adds-instead-of-replaces.ts'
import { answersLetThrough } from './mistakes/answers-let-through.ts'
import { blocksClients } from './mistakes/blocks-clients.ts'
import { blocksIncomingOnly } from './mistakes/blocks-incoming-only.ts'
import { blocksNothing } from './mistakes/blocks-nothing.ts'
import { blocksOutgoingOnly } from './mistakes/blocks-outgoing-only.ts'
import { countsSendsOnly } from './mistakes/counts-sends-only.ts'
import { countsSendsTwice } from './mistakes/counts-sends-twice.ts'
import { dropCountResetByHeal } from './mistakes/drop-count-reset-by-heal.ts'
import { emptyListIgnored } from './mistakes/empty-list-ignored.ts'
import { idleInPartition } from './mistakes/idle-in-partition.ts'
import { keptForLater } from './mistakes/kept-for-later.ts'
import { noMergeAfterHeal } from './mistakes/no-merge-after-heal.ts'
import { tellsTheOthers } from './mistakes/tells-the-others.ts'
import { answers, contract, equalWithinMs } from './scenarios/orders.ts'
import { script } from './scenarios/talk.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  scriptCheck(script),
  validReadsCheck(everywhere, workload),
  {
    id: 'status',
    name: 'The status tells the last list',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: statusTellsBlocks,
  },
  {
    id: 'not-sent',
    name: 'A blocked peer is sent nothing',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: sendsNothingToBlocked,
  },
  {
    id: 'not-heard',
    name: "A blocked peer isn't heard",
    needsExactTiming: true,
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: hearsNothingFromBlocked,
  },
  {
    id: 'dropped',
    name: 'Every dropped message counts once',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: countsDrops,
  },
  {
    id: 'groups',
    name: 'Both sides go on gossiping',
    scenarios: ['two-groups', 'deaf-and-mute', 'replaced'],
    evaluate: (run) => groupsAgree(run, workload, equalWithinMs, 'parts'),
  },
  {
    id: 'merged',
    name: 'After the heal all know everything',
    scenarios: clusters,
    evaluate: (run) => groupsAgree(run, workload, equalWithinMs, 'whole'),
  },
  noPhantomValuesCheck(everywhere, workload),
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  tellsTheOthers,
  blocksClients,
  addsInsteadOfReplaces,
  emptyListIgnored,
  dropCountResetByHeal,
  blocksNothing,
  blocksOutgoingOnly,
  blocksIncomingOnly,
  answersLetThrough,
  keptForLater,
  countsSendsTwice,
  countsSendsOnly,
  idleInPartition,
  noMergeAfterHeal,
]

const grader: Grader = {
  contract,
  featuredScenario: 'two-groups',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
