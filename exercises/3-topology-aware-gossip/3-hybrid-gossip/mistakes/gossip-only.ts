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
  title: 'Gossip without a tree',
  cause:
    'A value waits for a gossip round at every hop. Nothing is lost, but each value takes several rounds to spread.',
  fix: 'When a new value arrives, immediately send a "tree_broadcast" to every tree neighbor except the sender. Gossip is for repair, so wait until a value is 500 ms old before gossiping it.',
  evidence(run) {
    const values = getWrittenValues(run, workload)
    const copies = run.index.serverMessages.filter(
      ({ event }) => findValuesInBody(event.body, values).size > 0,
    )
    const arrival = [...findFirstArrivals(run).values()].find(({ from }) => from !== undefined)
    if (arrival === undefined || copies.some(({ event }) => event.body.type === treeMessageType))
      return undefined
    const forwards = copies.filter((sent) => !sent.isReply)
    if (forwards.some((sent) => getSendTrigger(run, sent).kind === 'client')) return undefined
    const { value, from, node, delivery, type } = arrival
    return `${node} received ${formatValue(value)} from ${from} at ${formatTime(delivery.at)}, in ${formatType(type)}. Of the ${pluralize(copies.length, 'message')} that carried values, none was ${formatType(treeMessageType)} or was triggered by a client's broadcast.`
  },
}
