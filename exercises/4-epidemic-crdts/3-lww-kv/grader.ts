import { type Check, checkMergeLaws, type Grader, type MergeLawsSpec, type Mistake } from '#checks'
import { canonicalJson } from '#trace'
import { answers, answerWithinMs, contract, equalWithinMs } from './bounds.ts'
import { allHoldTheLatest } from './checks/all-hold-latest.ts'
import { answersInOrder, entriesBy } from './checks/answers-alone.ts'
import { followsClock } from './checks/follows-clock.ts'
import { neverOlder, onlyWhatWasWritten } from './checks/shown-entries.ts'
import { storeAnswers, storeReadsTruly } from './checks/store-reads.ts'
import { writesWin } from './checks/writes-win.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { ignoresSeen } from './mistakes/ignores-seen.ts'
import { lostEpsilon } from './mistakes/lost-epsilon.ts'
import { mergedNotGossiped } from './mistakes/merged-not-gossiped.ts'
import { noGossip } from './mistakes/no-gossip.ts'
import { nullIsMissing } from './mistakes/null-is-missing.ts'
import { objectAsMap } from './mistakes/object-as-map.ts'
import { roundedTs } from './mistakes/rounded-ts.ts'
import { sentOnce } from './mistakes/sent-once.ts'
import { smallerIdWins } from './mistakes/smaller-id-wins.ts'
import { staleOverwrites } from './mistakes/stale-overwrites.ts'
import { tieKeepsLocal } from './mistakes/tie-keeps-local.ts'
import { tieTakesRemote } from './mistakes/tie-takes-remote.ts'
import { updatedCountsAll } from './mistakes/updated-counts-all.ts'
import { wallClockOnly } from './mistakes/wall-clock-only.ts'
import { redated } from './scenarios/redated.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const alone = ['talk', 'step-back']
const cutApart = ['pairs', 'orders']
const clusters = everywhere.filter((name) => !alone.includes(name) && !cutApart.includes(name))

const laws: MergeLawsSpec = {
  splitUpdate(request, answer) {
    if (request.type === 'kv_read') return undefined
    return entriesBy('', request, answer).map((part) => canonicalJson(part))
  },
  formatUpdate: ({ type, entries, key, value }) =>
    type === 'write' ? `write ${JSON.stringify({ key, value })}` : `kv_merge ${JSON.stringify(entries)}`,
  // The observer's own words: x = "a".
  formatState: (values) => (values.length === 0 ? 'nothing' : values.join(', ')),
}

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Every request gets its answer',
    scenarios: everywhere,
    evaluate: (run) => storeAnswers(run, answers, answerWithinMs),
  },
  {
    id: 'reads',
    name: 'Reads are true and change nothing',
    validatesReads: true,
    scenarios: everywhere,
    evaluate: storeReadsTruly,
  },
  {
    id: 'alone',
    name: 'One node alone answers as it should',
    scenarios: alone,
    evaluate: answersInOrder,
  },
  {
    id: 'clock',
    name: 'The ts of a write follows the clock',
    scenarios: [...alone, ...clusters],
    evaluate: followsClock,
  },
  {
    id: 'laws',
    name: 'Merging in any order gives the same',
    scenarios: cutApart,
    evaluate: (run) => checkMergeLaws(run, laws),
  },
  {
    id: 'order',
    name: 'The right entry wins',
    scenarios: cutApart,
    evaluate: answersInOrder,
  },
  {
    id: 'never-older',
    name: 'Only a winner replaces what is held',
    scenarios: clusters,
    evaluate: neverOlder,
  },
  {
    id: 'writes-win',
    name: 'A write wins over what its node saw',
    isPrerequisite: true,
    scenarios: ['step-back', ...clusters],
    evaluate: writesWin,
  },
  {
    id: 'equal',
    name: 'After 5 s all nodes hold the same',
    scenarios: clusters,
    evaluate: (run) => allHoldTheLatest(run, equalWithinMs),
  },
  {
    id: 'nothing-foreign',
    name: 'No node holds what nobody brought',
    scenarios: clusters,
    evaluate: onlyWhatWasWritten,
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  objectAsMap,
  nullIsMissing,
  arrivalOrderWins,
  staleOverwrites,
  roundedTs,
  lostEpsilon,
  wallClockOnly,
  ignoresSeen,
  tieTakesRemote,
  smallerIdWins,
  tieKeepsLocal,
  updatedCountsAll,
  noGossip,
  mergedNotGossiped,
  sentOnce,
]

const grader: Grader = {
  contract,
  featuredScenario: 'halves',
  writeType: 'write',
  scenarios,
  checks,
  mistakes,
  shiftTimestamps: redated,
}

export default grader
