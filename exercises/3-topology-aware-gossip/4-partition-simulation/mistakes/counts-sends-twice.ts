import { formatList, formatTime, formatType, formatValue, type Mistake, pluralize } from '#checks'
import { sendsGivenUp, stretchesOf } from '../checks/block-counts.ts'
import { Blocks } from '../checks/blocks.ts'

export const countsSendsTwice: Mistake = {
  slug: 'counts-sends-twice',
  title: 'A send given up counts twice',
  cause: 'One send is counted in two places, where it is decided and where it is given up.',
  fix: 'Count in one place only: in the function that all sends pass through.',
  needsExactTiming: true,
  /** A count that grew by twice as many sends as were given up. */
  evidence(run) {
    const blocks = new Blocks(run)
    for (const stretch of stretchesOf(run, blocks)) {
      const { node, before, after, grew } = stretch
      const given = sendsGivenUp(run, blocks, stretch)
      if (given === undefined || grew !== 2 * given.most) continue
      const { request, told, each, blocked, most } = given
      return `At ${formatTime(request.event.at)} ${formatType(request.event.body.type)} came to ${node}, which blocked ${formatList(blocked)}. It sent ${formatList(told)} ${pluralize(each, 'message')} each, so ${pluralize(most, 'send')} to ${formatList(blocked)} ${most === 1 ? 'was' : 'were'} given up. "messages_dropped" was ${formatValue(before?.dropped)} just before and ${formatValue(after.dropped)} just after.`
    }
    return undefined
  },
}
