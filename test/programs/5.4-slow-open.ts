// Correct: waits on a timer before it replies to `open`, so it uses its clock during startup.
import type { Node } from 'gossip-workbench'

/** Well under the client's 1 s timeout, so that an unreachable peer can't stall a purchase. */
const rpcTimeoutMs = 400

/**
 * A bounded counter using escrow. Each node sells only its own share of the seats, so a sale needs no
 * coordination. When a node runs out, it requests seats from its peers.
 *
 * A grant carries the cumulative total given to that peer, which makes it idempotent: a duplicate changes
 * nothing, and a lost grant is safe to resend.
 */
export default function (node: Node<'5.4'>) {
  let share = 0
  let sold = 0
  const granted = new Map<string, number>()
  const received = new Map<string, number>()

  const total = (amounts: Map<string, number>) =>
    [...amounts.values()].reduce((sum, amount) => sum + amount, 0)
  const seatsLeft = () => share + total(received) - total(granted) - sold

  node.on('open', async ({ seats }) => {
    const { length: nodeCount } = node.nodeIds
    const getsExtraSeat = node.nodeIds.indexOf(node.id) < seats % nodeCount
    share = Math.floor(seats / nodeCount) + (getsExtraSeat ? 1 : 0)
    await new Promise(r => setTimeout(r, 100))
    return { type: 'open_ok' }
  })

  node.on('left', () => ({ type: 'left_ok', left: seatsLeft() }))

  // Grant half of the remaining seats, rounded up so that the last seat can move too.
  node.on('ask', (_, { src }) => {
    granted.set(src, (granted.get(src) ?? 0) + Math.ceil(seatsLeft() / 2))
    return { type: 'ask_ok', totalGranted: granted.get(src) }
  })

  function recordGrant(peer: string, totalGranted: number) {
    received.set(peer, Math.max(received.get(peer) ?? 0, totalGranted))
  }

  async function requestSeats(peer: string) {
    try {
      const { totalGranted } = await node.rpc(peer, { type: 'ask' }, { timeoutMs: rpcTimeoutMs })
      recordGrant(peer, totalGranted)
    } catch {
      // Timed out. If the peer granted seats, its periodic resend will deliver them.
    }
  }

  // Resend the totals periodically. Otherwise, a lost reply could strand seats that neither node can sell.
  node.on('grant', ({ totalGranted }, { src }) => recordGrant(src, totalGranted))
  node.every(500, () => {
    for (const [peer, totalGranted] of granted) node.send(peer, { type: 'grant', totalGranted })
  })

  node.on('buy', async () => {
    if (seatsLeft() === 0) await Promise.all(node.peers.map(requestSeats))
    if (seatsLeft() === 0) throw node.error(22, 'none left')
    sold++
    return { type: 'buy_ok' }
  })
}
