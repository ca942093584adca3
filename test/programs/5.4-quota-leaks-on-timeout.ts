// Bug: a request that times out never releases its slot in the peer's in-flight quota.
// Rule: Sells every seat if buyers keep coming after the network heals.
// Run: 2 nodes, 10 seats. In a 5 min partition, n1 gets a buyer every second. After healing, buyers keep coming
// to n1, which never asks n2 again. 5 seats stay unsold.
// Report: https://github.com/apache/hbase/pull/5949
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const MAX_IN_FLIGHT = 256
  let balance = 0
  // Transfers are running totals, so repeats and reordering are harmless.
  const links = new Map(node.peers.map((p) => [p, { given: 0, confirmed: 0, received: 0, inFlight: 0 }]))
  node.on('open', ({ seats }) => {
    const n = node.nodeIds.length
    balance += Math.floor(seats / n) + (node.nodeIds.indexOf(node.id) < seats % n ? 1 : 0)
    return { type: 'open_ok' }
  })
  node.on('left', () => ({ type: 'left_ok', left: balance }))
  function credit(peer: string, given: number) {
    const link = links.get(peer)!
    if (given <= link.received) return
    balance += given - link.received
    link.received = given
  }
  async function call(peer: string, type: string, deadline: number) {
    const link = links.get(peer)!
    const timeoutMs = Math.floor(deadline - performance.now())
    if (timeoutMs < 1 || link.inFlight >= MAX_IN_FLIGHT) return null
    link.inFlight++
    try {
      const reply = await node.rpc(peer, { type, received: link.received }, { timeoutMs })
      link.inFlight--
      credit(peer, reply.given)
      return reply
    } catch {
      return null
    }
  }
  node.on('stock', (_, { src }) => ({ type: 'stock_ok', left: balance, given: links.get(src)!.given }))
  node.on('take', ({ received }, { src }) => {
    const link = links.get(src)!
    if (received === link.given && balance > 0) {
      balance--
      link.given++
    }
    return { type: 'take_ok', given: link.given }
  })
  node.every(300, () => {
    for (const [peer, { given, confirmed }] of links) if (given > confirmed) node.send(peer, { type: 'grant', given })
  })
  node.on('grant', ({ given }, { src }) => {
    credit(src, given)
    node.send(src, { type: 'confirm', given })
  })
  node.on('confirm', ({ given }, { src }) => {
    const link = links.get(src)!
    link.confirmed = Math.max(link.confirmed, given)
  })
  node.on('buy', async () => {
    const deadline = performance.now() + 850
    while (balance === 0) {
      const offers = node.peers.map(async (peer) => {
        if ((await call(peer, 'stock', deadline))?.left > 0) return peer
        throw node.error(22)
      })
      const donor = await Promise.any(offers).catch(() => null)
      if (!donor || balance > 0 || !(await call(donor, 'take', deadline))) break
    }
    if (balance === 0) throw node.error(22)
    balance--
    return { type: 'buy_ok' }
  })
}
