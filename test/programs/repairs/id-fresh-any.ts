// Bug: holds adds only until one peer has echoed its nonce, although that peer's state may be stale.
import type { Node } from 'gossip-workbench'

/** A grow-only counter, with one entry per node. Only that node adds to its entry. */
type GCounter = Record<string, number>

const gossipIntervalMs = 500

const sum = (counter: GCounter) => Object.values(counter).reduce((total, count) => total + count, 0)

/** An entry only grows, so the larger of two copies is the newer one. */
function merge(mine: GCounter, theirs: GCounter) {
  for (const [id, count] of Object.entries(theirs)) mine[id] = Math.max(mine[id] ?? 0, count)
}

export default function (node: Node<'5.5'>) {
  const increments: GCounter = {}
  // Subtracting from an entry would make it look older, so decrements have their own counter.
  const decrements: GCounter = {}

  const heard = new Set<string>()
  const nonce = node.random()
  const nonces: Record<string, number> = {}
  let pending: number[] = []
  let timedOut = false
  
  function flush() {
    if (!(heard.size > 0 || node.peers.length === 0)) return
    for (const delta of pending) {
      const counter = delta >= 0 ? increments : decrements
      counter[node.id] = (counter[node.id] ?? 0) + Math.abs(delta)
    }
    pending = []
  }
  node.on('add', ({ delta }) => { pending.push(delta); flush(); return { type: 'add_ok' } })
  node.on('read', () => ({ type: 'read_ok', value: sum(increments) - sum(decrements) + pending.reduce((a, b) => a + b, 0) }))
  node.on('gossip', (state, { src }) => {
    merge(increments, state.increments)
    merge(decrements, state.decrements)
    nonces[src] = state.nonce
    if (state.echo === nonce) heard.add(src)
    flush()
  })
  // Each round carries the whole state, so it replaces any message that was lost.
  node.every(gossipIntervalMs, () => {
    for (const peer of node.peers) node.send(peer, { type: 'gossip', increments, decrements, nonce, echo: nonces[peer] ?? null })
  })
}
