import { check, defineGrader, subjects } from '#checks'
import { repliesAsDocumented } from '../../../shared/checks.ts'
import { echoesEachValue } from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

/** A node replies to `echo` with the value that it received. */
export default defineGrader({
  contract,
  replySchemas,
  scenarios,
  featuredScenario: 'five-nodes',
  checks: [
    repliesAsDocumented(replySchemas),
    check('json-values', 'Echoes any JSON value unchanged, including 0, false and null', echoesEachValue, {
      judges: subjects.replies('echo'),
      only: ['one-client'],
    }),
    check('concurrency', 'Gives each concurrent client its own value back', echoesEachValue, {
      judges: subjects.replies('echo'),
      except: ['one-client'],
    }),
  ],
  mistakes,
  problem,
  debrief,
})
