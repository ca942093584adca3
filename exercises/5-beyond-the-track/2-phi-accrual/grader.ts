import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import { everyRequestIsAnswered } from '../../usual-checks.ts'
import { answers, contract } from './bounds.ts'
import { beatsOnceASecond, entriesRise } from './checks/heartbeats.ts'
import { newsIsPassedOn, normalPhiFits, phiFits, suspectsFit } from './checks/phi.ts'
import { ignoresGeneration } from './mistakes/ignores-generation.ts'
import { keepsAllGaps } from './mistakes/keeps-all-gaps.ts'
import { naturalLogarithm } from './mistakes/natural-logarithm.ts'
import { outageIsAGap } from './mistakes/outage-is-a-gap.ts'
import { ownEntryOnly } from './mistakes/own-entry-only.ts'
import { repeatsCountAsNews } from './mistakes/repeats-count-as-news.ts'
import { wallClockGaps } from './mistakes/wall-clock-gaps.ts'
import { scenarios } from './scenarios.ts'

const required = scenarios.map(({ name }) => name).filter((name) => name !== 'normal')

/** Nothing shrinks: the runs have no requests to leave out, and the first have only two or three nodes. */
const checks: Check[] = [
  everyRequestIsAnswered(required, answers),
  { id: 'pace', name: 'One heartbeat a second', scenarios: ['clock', 'calm'], judge: beatsOnceASecond },
  {
    id: 'entries',
    name: 'Your own entry keeps rising',
    isBasis: true,
    scenarios: required,
    judge: entriesRise,
  },
  { id: 'phi', name: 'φ fits the news that arrived', byExactTime: true, scenarios: required, judge: phiFits },
  { id: 'suspects', name: 'Suspects are over the threshold', scenarios: required, judge: suspectsFit },
  { id: 'passed-on', name: 'News is passed on', scenarios: ['calm'], judge: newsIsPassedOn },
  {
    id: 'normal',
    name: "The paper's φ on request",
    gold: true,
    byExactTime: true,
    scenarios: ['normal'],
    judge: normalPhiFits,
  },
].map((check) => ({ ...check, shrinks: false }))

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  naturalLogarithm,
  repeatsCountAsNews,
  ignoresGeneration,
  outageIsAGap,
  wallClockGaps,
  keepsAllGaps,
  ownEntryOnly,
]

const grader: Grader = { contract, exhibit: 'far', scenarios, checks, mistakes }

export default grader
