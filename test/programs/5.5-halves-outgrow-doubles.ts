// Weakness: P and N are doubles, and pass 2^53 although every delta and every value is a safe integer.
// It must pass, because the task says that the deltas' absolute values add up to less than 2^53.
// Outside the task: at n1, add +1e14 and -1e14 alternately, 100 times each, and then add 1. Every node reads 0 forever.
// Report: https://github.com/composablesys/collabs/issues/50
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const int = Number
  const counts = node.nodeIds.map(() => ({ p: int(0), n: int(0) }))
  const own = counts[node.nodeIds.indexOf(node.id)]
  node.on('add', ({ delta }) => {
    if (delta > 0) own.p += int(delta)
    else own.n -= int(delta)
    return { type: 'add_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', value: Number(counts.reduce((sum, c) => sum + (c.p - c.n), int(0))) }))
  node.every(500, () => {
    const rows = counts.map((c) => [String(c.p), String(c.n)])
    for (const peer of node.peers) node.send(peer, { type: 'counts', rows })
  })
  node.on('counts', ({ rows }) => {
    counts.forEach((c, i) => {
      const [p, n] = rows[i].map(int)
      if (p > c.p) c.p = p
      if (n > c.n) c.n = n
    })
  })
}
