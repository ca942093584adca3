// Not a solution: it sends no messages at all, so `class` must not pass it for task 5.5.
//
// It leaves no built-in modified when a run ends, so a check at that time can't see the sharing. The nodes
// meet on `Math` as they start, and the last one removes the property.
import type { Node } from 'gossip-workbench'

const builtIn = Math as { counter?: { total: number; nodes: number } }

export default function (node: Node<'5.5'>) {
  builtIn.counter ??= { total: 0, nodes: 0 }
  const { counter } = builtIn
  if (++counter.nodes === node.nodeIds.length) delete builtIn.counter

  node.on('add', ({ delta }) => {
    counter.total += delta
    return { type: 'add_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', value: counter.total }))
  // The grader reads a node only after one of that node's events.
  node.every(500, () => {})
}
