import {
  findFirstArrivals,
  findValuesInBody,
  formatTime,
  formatType,
  formatValue,
  getSendTrigger,
  getWrittenValues,
  type Mistake,
  pluralize,
  treeMessageType,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'

export const gossipOnly: Mistake = {
  slug: 'gossip-only',
  title: 'There is no tree',
  cause:
    'A value waits for the timer, and then for the next node’s timer: the rounds lose nothing, and every value takes several of them.',
  fix: 'Send a new value along a tree the moment it comes, in a "tree_broadcast" to each neighbour but the one it came from. The rounds stay, for what that loses, and tell only what has been known for half a second.',
  /** Values came from node to node, and every message that brought one was sent by a timer, none because it had come. */
  evidence(run) {
    const values = getWrittenValues(run, workload)
    const copies = run.index.serverMessages.filter(
      ({ event }) => findValuesInBody(event.body, values).size > 0,
    )
    const arrived = [...findFirstArrivals(run).values()].find(({ from }) => from !== undefined)
    if (arrived === undefined || copies.some(({ event }) => event.body.type === treeMessageType))
      return undefined
    const asked = copies.filter((sent) => !sent.isReply)
    if (asked.some((sent) => getSendTrigger(run, sent).kind === 'client')) return undefined
    const { value, from, node, delivery, type } = arrived
    return `${from} sent ${formatValue(value)} to ${node} in ${formatType(type)} that arrived at ${formatTime(delivery.at)}. In the whole run ${pluralize(copies.length, 'message')} brought values, none of them ${formatType(treeMessageType)}, and none because a client had just given the value.`
  },
}
