/** Bug: counts a repeated version as a new heartbeat, so a crashed node still looks alive. */
import type { Node } from 'gossip-workbench'

type Entry = [generation: number, version: number]
type Peer = { entry: Entry; arrivedAt: number; intervals: number[] }

const mean = (numbers: number[]) => numbers.reduce((sum, value) => sum + value, 0) / numbers.length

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
    const arrivedAt = performance.now()
    for (const [id, entry] of Object.entries<Entry>(table)) {
      if (id === node.id) continue
      const known = peers.get(id)
      if (known === undefined || entry[0] > known.entry[0]) peers.set(id, { entry, arrivedAt, intervals: [] })
      else if (entry[0] === known.entry[0] && entry[1] >= known.entry[1])
        peers.set(id, {
          entry,
          arrivedAt,
          intervals: [...known.intervals, arrivedAt - known.arrivedAt].slice(-20),
        })
    }
  })

  node.on('suspicion', ({ threshold }) => {
    const phi: Record<string, number> = {}
    for (const [id, { arrivedAt, intervals }] of peers) {
      const elapsedMs = performance.now() - arrivedAt
      if (intervals.length < 5) phi[id] = 0
      else phi[id] = elapsedMs / (mean(intervals) * Math.LN10)
    }
    return {
      type: 'suspicion_ok',
      phi,
      suspects: Object.keys(phi).filter((id) => (phi[id] ?? 0) > threshold),
    }
  })
}
