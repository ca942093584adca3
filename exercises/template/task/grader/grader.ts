import { check, defineGrader, subjects } from '#checks'
import { repliesAsDocumented } from '../../../shared/checks.ts'
import { repliesWithOwnId } from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

/** Each node replies to `hello` with its own ID. Define here any term that the names of the checks rely on. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'hello',
  scenarios,
  featuredScenario: 'two-nodes',
  checks: [
    // Reported as "Follows the protocol". See exercises/protocol.md for what else that check may cover.
    repliesAsDocumented(replySchemas),
    check('own-id', 'Replies with its own node ID', repliesWithOwnId, { judges: subjects.replies('hello') }),
  ],
  mistakes,
  problem,
  debrief,
})
