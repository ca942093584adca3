import { check, defineGrader } from '#checks'
import { repliesCheck } from '../../shared/checks.ts'
import { repliesWithOwnId } from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

export default defineGrader({
  contract,
  replySchemas,
  writeType: 'hello',
  scenarios,
  featuredScenario: 'two-nodes',
  checks: [
    // Reported as "Follows the protocol". See exercises/protocol.md for what else that check may cover.
    repliesCheck(replySchemas),
    check('own-id', 'Replies with its own node ID', repliesWithOwnId),
  ],
  mistakes,
  problem,
  debrief,
})
