/** Bug: rejects the purchase without waiting for the seats it requests from its peers. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  let share = 0
  let sold = 0
  const granted = new Map<string, number>()
  const received = new Map<string, number>()
  const total = (amounts: Map<string, number>) =>
    [...amounts.values()].reduce((sum, amount) => sum + amount, 0)
  const seatsLeft = () => share + total(received) - total(granted) - sold

  node.on('open', ({ seats }) => {
    const { length: nodeCount } = node.nodeIds
    share = Math.floor(seats / nodeCount) + (node.nodeIds.indexOf(node.id) < seats % nodeCount ? 1 : 0)
    return { type: 'open_ok' }
  })

  node.on('left', () => ({ type: 'left_ok', left: seatsLeft() }))

  node.on('ask', (_, { src }) => {
    granted.set(src, (granted.get(src) ?? 0) + Math.ceil(seatsLeft() / 2))
    return { type: 'ask_ok', totalGranted: granted.get(src) }
  })

  const recordGrant = (peer: string, totalGranted: number) =>
    received.set(peer, Math.max(received.get(peer) ?? 0, totalGranted))
  node.on('grant', ({ totalGranted }, { src }) => void recordGrant(src, totalGranted))
  node.every(500, () => {
    for (const [peer, totalGranted] of granted) node.send(peer, { type: 'grant', totalGranted })
  })

  async function requestSeats(peer: string) {
    try {
      const { totalGranted } = await node.rpc(peer, { type: 'ask' }, { timeoutMs: 400 })
      recordGrant(peer, totalGranted)
    } catch {
      // Timed out. The peer resends its grants periodically.
    }
  }

  node.on('buy', () => {
    if (seatsLeft() === 0) {
      for (const peer of node.peers) void requestSeats(peer)
      throw node.error(22, 'none left')
    }
    sold++
    return { type: 'buy_ok' }
  })
}
