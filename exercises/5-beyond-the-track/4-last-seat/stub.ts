import type { Node } from 'gossip-workbench'

/** This starter code oversells: nothing stops two nodes from selling the same seat concurrently. */
export default function (node: Node) {
  let seats = 0
  // The IDs of all sales, in a grow-only set (task 4.1).
  const sales = new Set<string>()
  const seatsLeft = () => Math.max(0, seats - sales.size)

  // seats: 50 → open_ok
  node.on('open', (body) => {
    seats = body.seats
    return { type: 'open_ok' }
  })

  // → buy_ok, or error 22: none left
  node.on('buy', () => {
    if (seatsLeft() === 0) throw node.error(22, 'none left')
    sales.add(`${node.id}-${sales.size}`)
    return { type: 'buy_ok' }
  })

  // → left_ok, left: 10
  node.on('left', () => ({ type: 'left_ok', left: seatsLeft() }))

  node.on('sales', ({ names }) => {
    for (const saleId of names) sales.add(saleId)
  })

  node.every(100, () => {
    for (const peer of node.peers) node.send(peer, { type: 'sales', names: [...sales] })
  })
}
