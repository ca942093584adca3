/** Bug: checks an eventually consistent sales count, so concurrent purchases oversell. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  let seats = 0
  const sold = new Map<string, number>([[node.id, 0]])
  const seatsLeft = () => seats - [...sold.values()].reduce((sum, amount) => sum + amount, 0)

  node.on('open', (body) => {
    seats = body.seats
    return { type: 'open_ok' }
  })

  node.on('left', () => ({ type: 'left_ok', left: Math.max(0, seatsLeft()) }))

  node.on('buy', () => {
    if (seatsLeft() <= 0) throw node.error(22, 'none left')
    sold.set(node.id, (sold.get(node.id) ?? 0) + 1)
    return { type: 'buy_ok' }
  })

  node.on('sold', ({ counts }) => {
    for (const [id, count] of Object.entries<number>(counts)) {
      sold.set(id, Math.max(sold.get(id) ?? 0, count))
    }
  })

  node.every(50, () => {
    for (const peer of node.peers) node.send(peer, { type: 'sold', counts: Object.fromEntries(sold) })
  })
}
