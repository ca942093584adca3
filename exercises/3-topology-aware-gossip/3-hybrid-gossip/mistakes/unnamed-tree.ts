import { findFirstArrivals, type Mistake, pluralize, treeMessageType } from '#checks'

export const wrongTreeMessageType: Mistake = {
  slug: 'unnamed-tree',
  title: 'Wrong message type for the tree',
  cause:
    'The node sends values along a tree but uses the wrong message type. The grader relies on the type to recognize tree deliveries.',
  fix: 'Give tree messages the type "tree_broadcast". The other fields are up to you.',
  evidence(run) {
    const { faults, loss, nodes } = run.trace.plan
    if (faults.length > 0 || loss !== undefined) return undefined
    if (run.index.serverMessages.some(({ event }) => event.body.type === treeMessageType)) return undefined
    const arrivals = [...findFirstArrivals(run).values()].filter(({ from }) => from !== undefined)
    const [first] = arrivals
    const valueCount = new Set(arrivals.map(({ key }) => key)).size
    if (first === undefined || arrivals.length !== valueCount * (nodes.length - 1)) return undefined
    const isForwardedImmediately = arrivals.every(({ delivery, type, key }) => {
      const sent = run.index.sent[delivery.message]
      const learned = run.index.replicaState.get(key)?.learned.get(delivery.src)
      return type === first.type && sent !== undefined && sent.event.at === learned?.at
    })
    if (!isForwardedImmediately) return undefined
    return `${pluralize(valueCount, 'value')} reached ${pluralize(nodes.length, 'node')} in "${first.type}" messages that were forwarded immediately, as in a tree. No message had the type "${treeMessageType}".`
  },
}
