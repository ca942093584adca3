import type { Node } from 'gossip-workbench'

type Tally = { up: number; down: number }

const INTERVAL_MS = 200
const ROUNDS_PER_CHANGE = 30

export default function (node: Node<'5.5'>) {
  const tallies: Record<string, Tally> = {}
  for (const id of node.nodeIds) tallies[id] = { up: 0, down: 0 }
  let rounds = 0

  node.on('add', ({ delta }) => {
    if (delta >= 0) tallies[node.id].up += delta
    else tallies[node.id].down -= delta
    rounds = ROUNDS_PER_CHANGE
    return { type: 'add_ok' }
  })

  node.on('read', () => ({
    type: 'read_ok',
    value: Object.values(tallies).reduce((sum, { up, down }) => sum + up - down, 0),
  }))

  node.on('tallies', (body) => {
    for (const id of node.nodeIds) {
      const mine = tallies[id]
      const theirs: Tally = body.tallies[id]
      if (theirs.up <= mine.up && theirs.down <= mine.down) continue
      tallies[id] = { up: Math.max(mine.up, theirs.up), down: Math.max(mine.down, theirs.down) }
      rounds = ROUNDS_PER_CHANGE
    }
  })

  node.every(INTERVAL_MS, () => {
    if (rounds === 0) return
    rounds--
    for (const peer of node.peers) node.send(peer, { type: 'tallies', tallies })
  })
}
