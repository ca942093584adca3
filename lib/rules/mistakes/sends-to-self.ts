import { formatTime, formatType, pluralize } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import type { Mistake } from './mistake.ts'

export const sendsToSelf: Mistake = {
  slug: 'sends-to-self',
  title: 'A node sends messages to itself',
  cause: 'The node may take its peers from a list that includes itself, such as the list of all node IDs.',
  fix: "Check that the list from which you choose peers doesn't contain the node's own ID.",
  exampleTask: '1.3',
  *evidence({ index }) {
    const selfSends = index.serverMessages.filter(({ event }) => event.src === event.dest)
    for (const { event } of selfSends)
      yield cite(
        [event],
        `${event.src} sent ${formatType(event.body.type)} to itself at ${formatTime(event.at)}. ` +
          `The run had ${pluralize(selfSends.length, 'such message')}.`,
      )
  },
}
