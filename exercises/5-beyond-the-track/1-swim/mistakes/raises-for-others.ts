import { time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { carries } from '../../../../lib/trace/facts.ts'
import { madeUpNumber } from '../checks/accuracy.ts'
import { messageBehind, says } from '../checks/history.ts'

export const raisesForOthers: Mistake = {
  slug: 'raises-for-others',
  title: "A node raises another's incarnation",
  cause:
    "A higher number should prove that its owner outlived the one that was suspected. Raised by somebody else it proves nothing, and can outbid the owner's denial.",
  fix: "Keep another node's number as you heard it, whether you suspect it or get an answer from it. Tell the suspect, and let it raise its own.",
  /** The number can't have come from its owner, who might just have left it off its own list. */
  evidence(run) {
    const belief = madeUpNumber(run)
    if (belief === undefined) return undefined
    const { holder, member, incarnation, at } = belief
    const body = messageBehind(run, belief)?.event.body
    const isOwn =
      body === undefined
        ? belief.state === 'suspect'
        : says(body, member, incarnation - 1) && !carries(body, incarnation)
    if (!isOwn) return undefined
    return `${holder} was the first to list ${member} with incarnation ${incarnation}, at ${time(at)}. ${member} itself had a lower one.`
  },
}
