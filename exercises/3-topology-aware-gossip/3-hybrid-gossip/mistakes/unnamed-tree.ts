import { findFirstArrivals, type Mistake, pluralize, treeMessageType } from '#checks'

export const unnamedTree: Mistake = {
  slug: 'unnamed-tree',
  title: 'The messages of the tree have another type',
  cause:
    'Values cross a tree in messages of some other type. What came by the tree is told by the type of the message, and by nothing else.',
  fix: 'Send them as "tree_broadcast"; what else is in the message is up to you.',
  /**
   * With nothing failing every node learned every value from another at once, always by the same type of message, and
   * that is not the type that the tree's should have.
   */
  evidence(run) {
    const { faults, loss, nodes } = run.trace.plan
    if (faults.length > 0 || loss !== undefined) return undefined
    if (run.index.serverMessages.some(({ event }) => event.body.type === treeMessageType)) return undefined
    const arrivals = [...findFirstArrivals(run).values()].filter(({ from }) => from !== undefined)
    const [first] = arrivals
    const values = new Set(arrivals.map(({ key }) => key)).size
    if (first === undefined || arrivals.length !== values * (nodes.length - 1)) return undefined
    const isAtOnce = arrivals.every(({ delivery, type, key }) => {
      const sent = run.index.sent[delivery.message]
      const learned = run.index.replicaState.get(key)?.learned.get(delivery.src)
      return type === first.type && sent !== undefined && sent.event.at === learned?.at
    })
    if (!isAtOnce) return undefined
    return `${pluralize(values, 'value')} came to ${pluralize(nodes.length, 'node')} by messages of type "${first.type}" alone, as soon as they had come to the one before: that looks like a tree. No message in the whole run had the type "${treeMessageType}".`
  },
}
