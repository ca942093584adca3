import { formatTime, type Mistake } from '#checks'
import { containsValue } from '#trace'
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
    const { observer, member, incarnation, at } = belief
    const body = messageBehind(run, belief)?.event.body
    const isOwn =
      body === undefined
        ? belief.state === 'suspect'
        : says(body, member, incarnation - 1) && !containsValue(body, incarnation)
    if (!isOwn) return undefined
    return `${observer} was the first to list ${member} with incarnation ${incarnation}, at ${formatTime(at)}. ${member} itself had a lower one.`
  },
}
