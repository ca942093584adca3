import { type Check, checkReplies, type Grader, type Mistake, type ReplySchemas } from '#checks'
import { checkEchoedValues, checkOnlyReplies } from './checks/echo-replies.ts'
import { handlerReturnsNothing } from './mistakes/answers-nothing.ts'
import { falsyValuesLost } from './mistakes/empty-values.ts'
import { sharedRequestVariable } from './mistakes/last-request.ts'
import { noInReplyTo } from './mistakes/no-in-reply-to.ts'
import { reusesRequestType } from './mistakes/same-type.ts'
import { stringifiedValue } from './mistakes/value-as-text.ts'
import { contract, scenarios } from './scenarios.ts'

const replySchemas: ReplySchemas = { echo: { type: 'echo_ok', fields: { echo: 'any' } } }
const allScenarios = scenarios.map(({ name }) => name)
const concurrentScenarios = allScenarios.filter((name) => name !== 'one-client')

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Replies to every request',
    scenarios: allScenarios,
    evaluate: (run) => checkReplies(run, replySchemas),
  },
  {
    id: 'values',
    name: 'Echoes every value unchanged',
    scenarios: ['one-client'],
    evaluate: checkEchoedValues,
  },
  {
    id: 'own-values',
    name: 'Handles concurrent clients',
    scenarios: concurrentScenarios,
    evaluate: checkEchoedValues,
  },
  {
    id: 'only-answers',
    name: 'Sends only one reply per request',
    scenarios: allScenarios,
    acceptsPartialRuns: true,
    evaluate: checkOnlyReplies,
  },
]

const mistakes: Mistake[] = [
  noInReplyTo,
  handlerReturnsNothing,
  reusesRequestType,
  stringifiedValue,
  falsyValuesLost,
  sharedRequestVariable,
]

const grader: Grader = { contract, replySchemas, featuredScenario: 'five-nodes', scenarios, checks, mistakes }

export default grader
