import { check, defineGrader, star, subjects } from '#checks'
import { findUnreadableStore } from '#stores'
import { prerequisite, protocolCheck, repliesAsDocumented } from '../../../shared/checks.ts'
import { storesOnlyReceivedValues } from '../../../shared/stores.ts'
import { challenges } from './challenges.ts'
import {
  converges,
  idlesCheaply,
  repairsCheaply,
  spreadsPastBacklog,
  timestampsFollowClock,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { convergeWithinMs } from './model.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

const restarts = ['restart', 'large-restart']
const writesToSpread = subjects.writesToSpread('write')

/** A last-writer-wins store on a network that drops large messages. No check looks inside a message. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'write',
  replicas: { kind: 'register-store', conflicts: 'last-writer-wins' },
  scenarios,
  limitRuns,
  featuredScenario: 'partition',
  checks: [
    repliesAsDocumented(replySchemas),
    protocolCheck('Reads come from memory and change nothing.', prerequisite(findUnreadableStore)),
    protocolCheck("A write's ts is within 1 s of its node's clock.", prerequisite(timestampsFollowClock)),
    protocolCheck('Store only values that reached the node in messages.', storesOnlyReceivedValues),
    check('convergence', 'Converges within 30 s of the last write or fault', converges, {
      judges: writesToSpread,
      except: [...restarts, 'busy-writer'],
      deadlineMs: convergeWithinMs,
    }),
    check('restarts', 'A restarted node catches up, and its writes spread, within 30 s', converges, {
      judges: subjects.all(writesToSpread, subjects.restarts),
      only: restarts,
      deadlineMs: convergeWithinMs,
    }),
    check(
      'idle',
      'While the replicas agree, 1,000 keys cost at most twice the traffic of 5 keys',
      idlesCheaply,
      {
        judges: subjects.all(writesToSpread, subjects.messages),
        only: ['idle'],
        modes: ['traffic', 'no-shrink'],
        picture: 'bytes',
      },
    ),
    check('repair', 'Repairing one key out of 1,000 costs a node at most 20 kB', repairsCheaply, {
      judges: subjects.all(writesToSpread, subjects.messages),
      only: ['one-key'],
      modes: ['traffic', 'no-shrink'],
      picture: 'bytes',
    }),
    star(
      'fairness',
      'A node that is catching up on one peer still gets new writes from the others within 3 s',
      spreadsPastBacklog,
      {
        judges: writesToSpread,
        only: ['busy-writer'],
        modes: ['no-shrink'],
      },
    ),
  ],
  mistakes,
  problem,
  example,
  debrief,
  challenges,
})
