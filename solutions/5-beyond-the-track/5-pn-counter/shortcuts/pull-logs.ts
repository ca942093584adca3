/** Pull-based: each node logs its own adds, and asks every peer for the part of that peer's log that it hasn't read. */
import type { Node } from 'gossip-workbench'

export default function (node: Node<'5.5'>) {
  const log: number[] = []
  let value = 0

  /** Only one request per peer is in flight, so each part of its log is counted once. */
  async function pull(peer: string, offset: number) {
    const { deltas } = await node.rpc(peer, { type: 'pull', offset }).catch(() => ({ deltas: [] }))
    for (const delta of deltas) value += delta
    node.after(700, () => pull(peer, offset + deltas.length))
  }

  node.on('add', ({ delta }) => {
    log.push(delta)
    value += delta
    return { type: 'add_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', value }))

  node.on('pull', ({ offset }) => ({ type: 'pull_ok', deltas: log.slice(offset) }))

  for (const peer of node.peers) node.after(700, () => pull(peer, 0))
}
