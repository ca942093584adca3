import type { Check, Grader, Mistake } from '#checks'
import { repliesCheck } from '../../shared-checks.ts'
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
  repliesCheck(required, answers),
  { id: 'pace', name: 'One heartbeat a second', scenarios: ['clock', 'calm'], evaluate: beatsOnceASecond },
  {
    id: 'entries',
    name: 'Your own entry keeps rising',
    isPrerequisite: true,
    scenarios: required,
    evaluate: entriesRise,
  },
  {
    id: 'phi',
    name: 'φ fits the news that arrived',
    needsExactTiming: true,
    scenarios: required,
    evaluate: phiFits,
  },
  { id: 'suspects', name: 'Suspects are over the threshold', scenarios: required, evaluate: suspectsFit },
  { id: 'passed-on', name: 'News is passed on', scenarios: ['calm'], evaluate: newsIsPassedOn },
  {
    id: 'normal',
    name: "The paper's φ on request",
    gold: true,
    needsExactTiming: true,
    scenarios: ['normal'],
    evaluate: normalPhiFits,
  },
].map((check) => ({ ...check, shrinkable: false }))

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

const grader: Grader = { contract, featuredScenario: 'far', scenarios, checks, mistakes }

export default grader
