import { cite, findFirstArrivals, formatType, getLearnEvents, type Mistake } from '#checks'
import { hasTreeMessages } from '../checks/message-kinds.ts'

export const wrongTreeMessageType: Mistake = {
  slug: 'unnamed-tree',
  title: 'Wrong message type for the tree',
  cause:
    'The node sends values along a tree but uses the wrong message type. The grader relies on the type to recognize tree deliveries.',
  fix: 'Give tree messages the type "tree_broadcast". The other fields are up to you.',
  *evidence(run, finding) {
    if (finding?.reason !== 'low-tree-share' || hasTreeMessages(run)) return
    const arrivals = [...findFirstArrivals(run).values()].filter(({ from }) => from !== undefined)
    const [first] = arrivals
    const isForwardedImmediately = arrivals.every(
      ({ delivery, type, value }) =>
        type === first?.type &&
        run.index.sent[delivery.message]?.event.at === getLearnEvents(run, value).get(delivery.src)?.at,
    )
    if (first === undefined || !isForwardedImmediately) return
    yield cite(
      [first.delivery],
      `Nodes forwarded every new value immediately, in ${formatType(first.type)}. No message had the type "tree_broadcast".`,
    )
  },
}
