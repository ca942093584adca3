/** Bug: the first node owns every seat, so nodes partitioned from it can't sell any. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const owner = node.nodeIds[0] as string
  let seatsLeft = 0

  node.on('open', ({ seats }) => {
    if (node.id === owner) seatsLeft = seats
    return { type: 'open_ok' }
  })

  node.on('left', () => ({ type: 'left_ok', left: seatsLeft }))

  function sell() {
    if (seatsLeft === 0) throw node.error(22, 'none left')
    seatsLeft--
    return { type: 'buy_ok' }
  }
  node.on('sell', sell)

  node.on('buy', async () => {
    if (node.id === owner) return sell()
    try {
      await node.rpc(owner, { type: 'sell' }, { timeoutMs: 500 })
    } catch {
      throw node.error(22, 'none left')
    }
    return { type: 'buy_ok' }
  })
}
