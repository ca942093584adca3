import { formatTime, type Mistake } from '#checks'
import { containsValue } from '#trace'
import { findForgedIncarnation } from '../checks/accuracy.ts'
import { findTriggerMessage, mentionsPair } from '../checks/history.ts'

export const raisesPeerIncarnation: Mistake = {
  slug: 'raises-for-others',
  title: "A node raises a peer's incarnation",
  cause:
    "A higher incarnation should prove that a node was still alive after it was suspected. If a peer raises the number instead, it proves nothing and can override the suspected node's refutation.",
  fix: "Never change a peer's incarnation, even after a timeout or an ack. Tell the peer that it is suspected, and let it raise its incarnation.",
  evidence(run) {
    const entry = findForgedIncarnation(run)
    if (entry === undefined) return undefined
    const { observer, member, incarnation, at } = entry
    const body = findTriggerMessage(run, entry)?.event.body
    // The member might have gossiped this incarnation without listing it, which is a different bug.
    const isRaisedByObserver =
      body === undefined
        ? entry.state === 'suspect'
        : mentionsPair(body, member, incarnation - 1) && !containsValue(body, incarnation)
    if (!isRaisedByObserver) return undefined
    return `${observer} was the first to list ${member} with incarnation ${incarnation}, at ${formatTime(at)}. ${member} itself had a lower one.`
  },
}
