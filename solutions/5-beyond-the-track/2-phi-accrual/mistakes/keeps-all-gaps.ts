import type { Node } from 'gossip-workbench'

type Entry = [generation: number, version: number]
type Peer = { entry: Entry; heardAt: number; gaps: number[] }

const mean = (numbers: number[]) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length

/** Never forgets a gap. */
export default function (node: Node) {
  const generation = node.now()
  let version = 0
  const peers = new Map<string, Peer>()

  node.every(1000, () => {
    const table: Record<string, Entry> = { [node.id]: [generation, ++version] }
    for (const [id, { entry }] of peers) table[id] = entry
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer !== undefined) node.send(peer, { type: 'heartbeats', table })
  })

  node.on('heartbeats', ({ table }) => {
    const heardAt = performance.now()
    for (const [id, entry] of Object.entries<Entry>(table)) {
      if (id === node.id) continue
      const held = peers.get(id)
      if (held === undefined || entry[0] > held.entry[0]) peers.set(id, { entry, heardAt, gaps: [] })
      else if (entry[0] === held.entry[0] && entry[1] > held.entry[1])
        peers.set(id, { entry, heardAt, gaps: [...held.gaps, heardAt - held.heardAt] })
    }
  })

  node.on('suspicion', ({ threshold }) => {
    const phi: Record<string, number> = {}
    for (const [id, { heardAt, gaps }] of peers) {
      const silence = performance.now() - heardAt
      if (gaps.length < 5) phi[id] = 0
      else phi[id] = silence / (mean(gaps) * Math.LN10)
    }
    return {
      type: 'suspicion_ok',
      phi,
      suspects: Object.keys(phi).filter((id) => (phi[id] ?? 0) > threshold),
    }
  })
}
