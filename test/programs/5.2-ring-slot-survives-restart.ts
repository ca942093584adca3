import type { Node } from 'gossip-workbench'

type Beat = [generation: number, version: number]
type Peer = { beat: Beat; heardAt: number; gaps: number[]; slot: number }

const WINDOW = 20
const MIN_GAPS = 5

function normalPhi(t: number, mean: number, gaps: number[]) {
  const variance = gaps.reduce((sum, gap) => sum + (gap - mean) ** 2, 0) / gaps.length
  const x = (t - mean) / Math.max(100, Math.sqrt(variance)) / Math.SQRT2
  const k = 1 / (1 + Math.abs(x) / 2)
  const terms = [
    -1.26551223, 1.00002368, 0.37409196, 0.09678418, -0.18628806, 0.27886807, -1.13520398, 1.48851587,
    -0.82215223, 0.17087277,
  ]
  const logTail = Math.log(k / 2) - x * x + terms.reduceRight((sum, term) => sum * k + term, 0)
  return Math.max(0, -(x >= 0 ? logTail : Math.log1p(-Math.exp(logTail))) / Math.LN10)
}

export default function (node: Node<'5.2'>) {
  const generation = node.now()
  let version = 0
  const known = new Map<string, Peer>()

  const nextPeer = () => node.peers[Math.floor(node.random() * node.peers.length)]

  node.every(1000, () => {
    if (node.peers.length === 0) return
    const table: Record<string, Beat> = { [node.id]: [generation, ++version] }
    for (const [id, peer] of known) table[id] = peer.beat
    node.send(nextPeer(), { type: 'heartbeats', table })
  })

  node.on('heartbeats', ({ table }) => {
    const now = performance.now()
    for (const [id, beat] of Object.entries(table) as [string, Beat][]) {
      if (id === node.id) continue
      const peer = known.get(id)
      if (!peer) {
        known.set(id, { beat, heardAt: now, gaps: [], slot: 0 })
        continue
      }
      if ((beat[0] - peer.beat[0] || beat[1] - peer.beat[1]) <= 0) continue
      if (beat[0] > peer.beat[0]) {
        peer.gaps = []
      } else if (peer.gaps.length < WINDOW) {
        peer.gaps.push(now - peer.heardAt)
      } else {
        peer.gaps[peer.slot] = now - peer.heardAt
        peer.slot = (peer.slot + 1) % WINDOW
      }
      peer.beat = beat
      peer.heardAt = now
    }
  })

  function level(peer: Peer, model?: string) {
    if (peer.gaps.length < MIN_GAPS) return 0
    const t = performance.now() - peer.heardAt
    const mean = peer.gaps.reduce((sum, gap) => sum + gap, 0) / peer.gaps.length
    if (model === 'normal') return normalPhi(t, mean, peer.gaps)
    return t / (Math.max(mean, 0.001) * Math.LN10)
  }

  node.on('suspicion', ({ threshold, model }) => {
    const phi: Record<string, number> = {}
    for (const [id, peer] of known) phi[id] = level(peer, model)
    const suspects = Object.keys(phi).filter((id) => phi[id] > threshold)
    return { type: 'suspicion_ok', phi, suspects }
  })
}
