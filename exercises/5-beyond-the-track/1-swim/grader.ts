import type { Check, Grader, Mistake } from '#checks'
import { repliesCheck } from '../../shared-checks.ts'
import { answers, contract } from './bounds.ts'
import { keepsTheLiving, onlyOwnersRaise, suspectsNobody } from './checks/accuracy.ts'
import { dropsTheCrashed, dropsTogether, listsTheReturned } from './checks/deadlines.ts'
import { listsAreSound } from './checks/lists.ts'
import { loadIsLow, messagesAreSmall } from './checks/traffic.ts'
import { deniesWithOldNumber } from './mistakes/denies-with-old-number.ts'
import { droppedIsFinal } from './mistakes/dropped-is-final.ts'
import { dropsAtOnce } from './mistakes/drops-at-once.ts'
import { endlessSuspicion } from './mistakes/endless-suspicion.ts'
import { heartbeatsToAll } from './mistakes/heartbeats-to-all.ts'
import { noIndirectPing } from './mistakes/no-indirect-ping.ts'
import { raisesForOthers } from './mistakes/raises-for-others.ts'
import { returnsWithOldNumber } from './mistakes/returns-with-old-number.ts'
import { spreadsNoNews } from './mistakes/spreads-no-news.ts'
import { scaling } from './scaling.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const crashes = ['lossy', 'crash']

/** These are about the whole group, which the chart shows at any size. With fewer nodes it's another run altogether. */
const groupChecks: Check[] = [
  { id: 'kept', name: 'Nobody who is up is dropped', scenarios: everywhere, evaluate: keepsTheLiving },
  {
    id: 'suspected',
    name: 'A bad link makes no suspect',
    scenarios: ['calm', 'bad-link'],
    evaluate: suspectsNobody,
  },
  { id: 'dropped', name: 'A crashed node is dropped', scenarios: crashes, evaluate: dropsTheCrashed },
  { id: 'together', name: 'Once one drops it, all do', scenarios: crashes, evaluate: dropsTogether },
  {
    id: 'back',
    name: 'A node that returns is listed',
    scenarios: ['join', 'crash'],
    evaluate: listsTheReturned,
  },
  {
    id: 'incarnations',
    name: 'Only you raise your number',
    scenarios: everywhere,
    needsExactTiming: true,
    evaluate: onlyOwnersRaise,
  },
  {
    id: 'load',
    name: 'At most 5 messages a second',
    scenarios: ['calm'],
    acceptsPartialRuns: true,
    evaluate: loadIsLow,
  },
  {
    id: 'small',
    name: 'A message names at most 8 nodes',
    gold: true,
    scenarios: ['calm', ...crashes],
    evaluate: messagesAreSmall,
  },
]

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  {
    id: 'lists',
    name: 'Lists start with everybody',
    isPrerequisite: true,
    scenarios: everywhere,
    evaluate: listsAreSound,
  },
  ...groupChecks.map((check) => ({ ...check, shrinkable: false })),
]

/** In the order in which they are tried. Lists that are malformed prove none of them. */
const mistakes = [
  heartbeatsToAll,
  spreadsNoNews,
  noIndirectPing,
  dropsAtOnce,
  raisesForOthers,
  deniesWithOldNumber,
  endlessSuspicion,
  droppedIsFinal,
  returnsWithOldNumber,
].map(
  (mistake): Mistake => ({
    ...mistake,
    isRefutedBy: (run) => listsAreSound(run).kind === 'fails' || mistake.isRefutedBy?.(run) === true,
  }),
)

const takeaways = [
  "Why detection time doesn't grow: a larger group has more targets, but just as many more pingers. So each is pinged about once a second at any size, and only spreading the news takes longer. See it for your program: `npx workbench scale 5.1`",
  'Why only the accused raises its number: a crashed node can\'t, so a higher number is its own word, and newer than the one that was suspected. Another node\'s "I saw it alive" could be older than the crash.',
]

const grader: Grader = {
  contract,
  featuredScenario: 'stall',
  scenarios,
  checks,
  mistakes,
  scaling,
  takeaways,
}

export default grader
