/** Bug: overwrites its seat table with any gossiped copy, so stale data restores seats it sold or gave away. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  let table: { [id: string]: number } = {}
  const seatsLeft = () => table[node.id] ?? 0

  node.on('open', ({ seats }) => {
    const { length: nodeCount } = node.nodeIds
    table = Object.fromEntries(
      node.nodeIds.map((id, index) => [
        id,
        Math.floor(seats / nodeCount) + (index < seats % nodeCount ? 1 : 0),
      ]),
    )
    return { type: 'open_ok' }
  })

  node.on('left', () => ({ type: 'left_ok', left: seatsLeft() }))

  node.on('table', ({ rows }) => {
    table = rows
  })

  node.every(150, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer !== undefined) node.send(peer, { type: 'table', rows: table })
  })

  node.on('ask', (_, { src }) => {
    const seats = Math.ceil(seatsLeft() / 2)
    table = { ...table, [node.id]: seatsLeft() - seats, [src]: (table[src] ?? 0) + seats }
    return { type: 'ask_ok', seats }
  })

  node.on('buy', async () => {
    for (const peer of node.peers) {
      if (seatsLeft() > 0) break
      try {
        const { seats } = await node.rpc(peer, { type: 'ask' }, { timeoutMs: 200 })
        table = { ...table, [node.id]: seatsLeft() + seats }
      } catch {
        // Timed out. Try the next peer.
      }
    }
    if (seatsLeft() === 0) throw node.error(22, 'none left')
    table = { ...table, [node.id]: seatsLeft() - 1 }
    return { type: 'buy_ok' }
  })
}
