import type { Check, Grader, MergeLawsSpec, Mistake } from '#checks'
import { canonicalJson } from '#trace'
import { mergeLawsCheck } from '../../shared-checks.ts'
import { contract, convergeWithinMs, replySchemas, replyWithinMs } from './bounds.ts'
import { checkConvergence } from './checks/convergence.ts'
import { checkIsolatedReplies } from './checks/isolated-replies.ts'
import { checkStoreReads, checkStoreReplies } from './checks/replies.ts'
import { checkNoPhantomEntries, checkNoRegressions } from './checks/stored-entries.ts'
import { checkTimestamps } from './checks/timestamps.ts'
import { getAckedEntries } from './checks/updates.ts'
import { checkWritesWin } from './checks/writes-win.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { ignoresRemoteTimestamps } from './mistakes/ignores-seen.ts'
import { incrementLostToRounding } from './mistakes/lost-epsilon.ts'
import { mergedNotGossiped } from './mistakes/merged-not-gossiped.ts'
import { noGossip } from './mistakes/no-gossip.ts'
import { nullIsMissing } from './mistakes/null-is-missing.ts'
import { objectAsMap } from './mistakes/object-as-map.ts'
import { roundedTs } from './mistakes/rounded-ts.ts'
import { noRetransmission } from './mistakes/sent-once.ts'
import { smallerIdWins } from './mistakes/smaller-id-wins.ts'
import { staleOverwrites } from './mistakes/stale-overwrites.ts'
import { tieKeepsLocal } from './mistakes/tie-keeps-local.ts'
import { tieTakesRemote } from './mistakes/tie-takes-remote.ts'
import { updatedCountsAll } from './mistakes/updated-counts-all.ts'
import { wallClockOnly } from './mistakes/wall-clock-only.ts'
import { shiftTimestamps } from './scenarios/shift-timestamps.ts'
import { scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const singleNodeScenarios = ['talk', 'step-back']
const isolatedScenarios = ['pairs', 'orders']
const clusterScenarios = allScenarios.filter(
  (name) => !singleNodeScenarios.includes(name) && !isolatedScenarios.includes(name),
)

const mergeLaws: MergeLawsSpec = {
  splitUpdate(request, reply) {
    if (request.type === 'kv_read') return undefined
    return getAckedEntries('', request, reply).map((part) => canonicalJson(part))
  },
  formatUpdate: ({ type, entries, key, value }) =>
    type === 'write' ? `write ${JSON.stringify({ key, value })}` : `kv_merge ${JSON.stringify(entries)}`,
  // Entry IDs double as labels, such as x = "a".
  formatState: (values) => (values.length === 0 ? 'nothing' : values.join(', ')),
}

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Replies to every request',
    scenarios: allScenarios,
    evaluate: (run) => checkStoreReplies(run, replySchemas, replyWithinMs),
  },
  {
    id: 'reads',
    name: 'Accurate, side-effect-free reads',
    validatesReads: true,
    scenarios: allScenarios,
    evaluate: checkStoreReads,
  },
  {
    id: 'alone',
    name: 'Works correctly on a single node',
    scenarios: singleNodeScenarios,
    evaluate: checkIsolatedReplies,
  },
  {
    id: 'clock',
    name: 'Timestamps track the clock',
    scenarios: [...singleNodeScenarios, ...clusterScenarios],
    evaluate: checkTimestamps,
  },
  mergeLawsCheck(isolatedScenarios, mergeLaws),
  {
    id: 'order',
    name: 'Orders entries by ts, then node ID',
    scenarios: isolatedScenarios,
    evaluate: checkIsolatedReplies,
  },
  {
    id: 'never-older',
    name: 'Never reverts to an older entry',
    scenarios: clusterScenarios,
    evaluate: checkNoRegressions,
  },
  {
    id: 'writes-win',
    name: 'Writes supersede observed entries',
    isPrerequisite: true,
    scenarios: ['step-back', ...clusterScenarios],
    evaluate: checkWritesWin,
  },
  {
    id: 'equal',
    name: 'Converges within 5 s',
    scenarios: clusterScenarios,
    evaluate: (run) => checkConvergence(run, convergeWithinMs),
  },
  {
    id: 'nothing-foreign',
    name: 'No phantom entries',
    scenarios: clusterScenarios,
    evaluate: checkNoPhantomEntries,
  },
]

const mistakes: Mistake[] = [
  objectAsMap,
  nullIsMissing,
  staleOverwrites,
  roundedTs,
  incrementLostToRounding,
  wallClockOnly,
  ignoresRemoteTimestamps,
  tieTakesRemote,
  smallerIdWins,
  tieKeepsLocal,
  arrivalOrderWins,
  updatedCountsAll,
  noGossip,
  mergedNotGossiped,
  noRetransmission,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'halves',
  playground: {
    defaults: {
      kv_merge: ({ key, freshValue, clockMs, node }) => ({
        entries: { [key]: { value: freshValue, ts: clockMs / 1000, node } },
      }),
    },
  },
  writeType: 'write',
  scenarios,
  checks,
  mistakes,
  shiftTimestamps,
}

export default grader
