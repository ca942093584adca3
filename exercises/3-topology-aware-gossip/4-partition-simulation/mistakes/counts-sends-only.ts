import { formatTime, formatType, formatValue, type Mistake, pluralize } from '#checks'
import { stretchesOf } from '../checks/block-counts.ts'
import { Blocks } from '../checks/blocks.ts'

export const countsSendsOnly: Mistake = {
  slug: 'counts-sends-only',
  title: 'Refused arrivals are not counted',
  cause: 'A send that is given up is counted, or nothing is; what is refused as it comes in is not.',
  fix: 'Add 1 in the filter too, for every message that it refuses.',
  /** A count that does not grow though messages from blocked peers came; no order came meanwhile, and none was under way. */
  evidence(run) {
    const blocks = new Blocks(run)
    for (const { node, before, after, grew, refused, isOrdered } of stretchesOf(run, blocks)) {
      const request = refused.find(
        ({ sent, delivery }) => !sent.isReply && blocks.listsAt(node, delivery.id).length === 1,
      )
      if (grew !== 0 || isOrdered || request === undefined) continue
      const { sent, delivery } = request
      const others =
        refused.length === 1
          ? ''
          : ` and ${pluralize(refused.length - 1, 'other message')} from blocked peers`
      const from =
        before === undefined
          ? ''
          : `At ${formatTime(before.at)} ${node} answered "messages_dropped": ${formatValue(before.dropped)}. `
      return `${from}At ${formatTime(delivery.at)} ${formatType(sent.event.body.type)} from ${delivery.src}, which ${node} blocked, came to it${others}. At ${formatTime(after.at)} the count was ${formatValue(after.dropped)}${before === undefined ? '' : ' as before'}.`
    }
    return undefined
  },
}
