// Bug: a generation more than a day beyond the stored one is rejected as corrupt.
// Rule: phi is within 2% of the formula, despite restarts and clock jumps.
// Run: at 30 s, n2's clock jumps two days forward. At 40 s it restarts. Its peers ignore its heartbeats, and its
// phi grows forever.
// Report: https://github.com/scylladb/scylladb/issues/5164
import type { Node } from 'gossip-workbench'

function sample<T>(items: readonly T[], k: number): T[] {
  const pool = [...items]
  const out: T[] = []
  while (out.length < k && pool.length) out.push(pool.splice(Math.floor(Math.random() * pool.length), 1)[0])
  return out
}

export default function (node: Node) {
  type Beat = [number, number]
  const MAX_GENERATION_STEP = 24 * 60 * 60 * 1000
  const generation = Math.floor(node.now())
  let version = 0
  let order: string[] = []
  const peers = new Map<string, { beat: Beat; at: number; gaps: number[] }>()
  node.every(1000, () => {
    const table: Record<string, Beat> = { [node.id]: [generation, ++version] }
    for (const [id, { beat }] of peers) table[id] = beat
    if (!order.length) order = sample(node.peers, node.peers.length)
    if (order.length) node.send(order.pop()!, { type: 'heartbeats', table })
  })
  node.on('heartbeats', ({ table }) => {
    const at = performance.now()
    for (const [id, beat] of Object.entries<Beat>(table)) {
      if (id === node.id) continue
      const old = peers.get(id)
      if (old && beat[0] > old.beat[0] + MAX_GENERATION_STEP) continue
      if (!old || beat[0] > old.beat[0]) peers.set(id, { beat, at, gaps: [] })
      else if (beat[0] === old.beat[0] && beat[1] > old.beat[1])
        peers.set(id, { beat, at, gaps: [...old.gaps, at - old.at].slice(-20) })
    }
  })
  node.on('suspicion', ({ threshold }) => {
    const phi: Record<string, number> = {}
    for (const [id, { at, gaps }] of peers) {
      const mean = gaps.reduce((a, b) => a + b, 0) / gaps.length
      phi[id] = gaps.length < 5 ? 0 : (performance.now() - at) / (mean * Math.LN10)
    }
    return { type: 'suspicion_ok', phi, suspects: Object.keys(phi).filter((id) => phi[id] > threshold) }
  })
}
