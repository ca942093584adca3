import { type Check, checkReplies, type Grader, type Mistake, type ReplySchemas } from '#checks'
import { echoesWhatCame, onlyAnswers } from './checks/echo-answers.ts'
import { answersNothing } from './mistakes/answers-nothing.ts'
import { emptyValues } from './mistakes/empty-values.ts'
import { lastRequest } from './mistakes/last-request.ts'
import { noInReplyTo } from './mistakes/no-in-reply-to.ts'
import { sameType } from './mistakes/same-type.ts'
import { valueAsText } from './mistakes/value-as-text.ts'
import { contract, scenarios } from './scenarios.ts'

const answers: ReplySchemas = { echo: { type: 'echo_ok', fields: ['echo'] } }
const everywhere = scenarios.map(({ name }) => name)
const together = everywhere.filter((name) => name !== 'one-client')

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Every request gets its answer',
    scenarios: everywhere,
    evaluate: (run) => checkReplies(run, answers),
  },
  {
    id: 'values',
    name: 'Every value comes back as it was sent',
    scenarios: ['one-client'],
    evaluate: echoesWhatCame,
  },
  {
    id: 'own-values',
    name: 'Each client gets back its own value',
    scenarios: together,
    evaluate: echoesWhatCame,
  },
  {
    id: 'only-answers',
    name: 'Nodes send answers and nothing else',
    scenarios: everywhere,
    acceptsPartialRuns: true,
    evaluate: onlyAnswers,
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [noInReplyTo, answersNothing, sameType, valueAsText, emptyValues, lastRequest]

const grader: Grader = { contract, featuredScenario: 'five-nodes', scenarios, checks, mistakes }

export default grader
