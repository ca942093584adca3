import { type CheckOptions, check, defineGrader, star, subjects } from '#checks'
import { prerequisite, repliesAsDocumented } from '../../../shared/checks.ts'
import {
  hasValidEntries,
  hearsFromPeers,
  matchesNormalPhi,
  matchesPhi,
  positivePhi,
  reportedPhi,
  sendsEverySecond,
  suspectsByThreshold,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, problem, replySchemas, scenarios } from './scenarios.ts'

/** There are no requests to remove, and the first scenarios have only two or three nodes. */
const modes: CheckOptions['modes'] = ['no-shrink']

/** Only the star judges these runs. */
const normalModel = ['normal-model', 'generated-normal-model']

/**
 * A phi accrual failure detector. Nodes gossip a table of heartbeat versions. A peer's φ is t / (m · ln 10), where t
 * is the time since its last heartbeat, and m is the mean of its last 20 gaps.
 */
export default defineGrader({
  contract,
  replySchemas,
  scenarios,
  limitRuns,
  featuredScenario: 'relayed',
  checks: [
    repliesAsDocumented(replySchemas, { except: normalModel, modes }),
    check('heartbeat-rate', 'Each node sends one table per second', sendsEverySecond, {
      judges: subjects.everyRun,
      only: ['clock-jump', 'fault-free'],
      modes,
    }),
    check(
      'valid-entries',
      'Each table has a newer entry for its sender, and relays others unchanged',
      prerequisite(hasValidEntries),
      { judges: subjects.messagesOfType('heartbeats'), except: normalModel, modes },
    ),
    check('phi', 'φ is within 2% of the formula, despite loss, restarts and clock jumps', matchesPhi, {
      judges: positivePhi,
      except: normalModel,
      modes: [...modes, 'exact-timing'],
    }),
    check('suspects', 'Suspects exactly the peers whose φ exceeds the threshold', suspectsByThreshold, {
      judges: reportedPhi,
      except: normalModel,
      modes,
    }),
    check(
      'update-interval',
      'In a cluster of 8, a node gets a heartbeat from each peer every 4 s on average',
      hearsFromPeers,
      { judges: subjects.everyRun, only: ['fault-free'], modes },
    ),
    star('normal-model', 'Supports model: "normal", for normally distributed gaps', matchesNormalPhi, {
      judges: positivePhi,
      only: normalModel,
      modes: [...modes, 'exact-timing'],
    }),
  ],
  mistakes,
  problem,
  debrief,
})
