import type { Check, Grader, Mistake } from '#checks'
import { repliesCheck } from '../../shared-checks.ts'
import { contract, replySchemas } from './bounds.ts'
import { checkEntries, checkHeartbeatRate } from './checks/heartbeats.ts'
import { checkNormalPhi, checkPhi, checkSuspects, checkUpdateInterval } from './checks/phi.ts'
import { debrief } from './debrief.ts'
import { ignoresGeneration } from './mistakes/ignores-generation.ts'
import { noSlidingWindow } from './mistakes/keeps-all-gaps.ts'
import { naturalLogarithm } from './mistakes/natural-logarithm.ts'
import { outageCountedAsGap } from './mistakes/outage-is-a-gap.ts'
import { ownEntryOnly } from './mistakes/own-entry-only.ts'
import { staleEntriesCountAsHeartbeats } from './mistakes/repeats-count-as-news.ts'
import { wallClockGaps } from './mistakes/wall-clock-gaps.ts'
import { problem, scenarios } from './scenarios.ts'

const requiredScenarios = scenarios.map(({ name }) => name).filter((name) => name !== 'normal')

/** Shrinking is off: there are no requests to remove, and the first scenarios have only two or three nodes. */
const checks: Check[] = [
  repliesCheck(requiredScenarios, replySchemas),
  {
    id: 'pace',
    name: 'Each node sends one table per second',
    scenarios: ['clock', 'calm'],
    evaluate: checkHeartbeatRate,
  },
  {
    id: 'entries',
    name: 'Each table has a newer entry for its sender, and relays others unchanged',
    isPrerequisite: true,
    scenarios: requiredScenarios,
    evaluate: checkEntries,
  },
  {
    id: 'phi',
    name: 'φ is within 2% of the formula, despite loss, restarts and clock jumps',
    needsExactTiming: true,
    scenarios: requiredScenarios,
    evaluate: checkPhi,
  },
  {
    id: 'suspects',
    name: 'Suspects exactly the peers whose φ exceeds the threshold',
    scenarios: requiredScenarios,
    evaluate: checkSuspects,
  },
  {
    id: 'passed-on',
    name: 'Hears from each of 7 peers, directly or not, every 4 s on average',
    scenarios: ['calm'],
    evaluate: checkUpdateInterval,
  },
  {
    id: 'normal',
    name: 'Supports model: "normal", for normally distributed gaps',
    isStar: true,
    needsExactTiming: true,
    scenarios: ['normal'],
    evaluate: checkNormalPhi,
  },
].map((check) => ({ ...check, shrinkable: false }))

const mistakes: Mistake[] = [
  naturalLogarithm,
  staleEntriesCountAsHeartbeats,
  ignoresGeneration,
  outageCountedAsGap,
  wallClockGaps,
  noSlidingWindow,
  ownEntryOnly,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'far',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
