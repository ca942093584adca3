import type { Mistake } from '#checks'
import { detectMissingReply } from '#mistakes'
import { echoedIn } from '../checks/echo-answers.ts'

export const answersNothing: Mistake = {
  slug: 'answers-nothing',
  title: 'The handler returns nothing',
  cause:
    'What a handler returns is the answer. This one returns nothing, so the client waits until it gives up.',
  fix: "Return { type: 'echo_ok', echo }. An arrow function with braces needs the word return.",
  /** No request was answered, of however many. */
  evidence(run) {
    return echoedIn(run).some(({ answer }) => answer !== undefined)
      ? undefined
      : detectMissingReply(run, ['echo'])
  },
}
