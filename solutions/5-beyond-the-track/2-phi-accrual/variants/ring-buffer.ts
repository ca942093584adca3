import type { Node } from 'gossip-workbench'

/** One life of one peer: its gaps in a ring with a running sum, in whole milliseconds. */
class Life {
  version = -1
  #ring = new Array<number>(20).fill(0)
  #gaps = 0
  #sum = 0
  #last: number | undefined

  hear(version: number): void {
    if (version <= this.version) return
    const now = Math.round(performance.now())
    if (this.#last !== undefined) {
      const slot = this.#gaps++ % 20
      this.#sum += now - this.#last - (this.#ring[slot] ?? 0)
      this.#ring[slot] = now - this.#last
    }
    this.version = version
    this.#last = now
  }

  get phi(): number {
    if (this.#gaps < 5) return 0
    const rate = Math.min(20, this.#gaps) / this.#sum
    return -Math.log10(Math.exp(-rate * (performance.now() - (this.#last ?? 0))))
  }
}

export default function (node: Node) {
  const startedAt = node.now()
  const lives = new Map<string, [generation: number, life: Life]>()
  let beats = 0

  node.every(1000, () => {
    const others = [...lives].map(([id, [generation, life]]) => [id, [generation, life.version]])
    const table = Object.fromEntries([...others, [node.id, [startedAt, beats++]]])
    node.send(node.peers[Math.floor(node.random() * node.peers.length)] as string, {
      type: 'heartbeats',
      table,
    })
  })

  node.on('heartbeats', ({ table }) => {
    for (const id of node.peers.filter((peer) => peer in table)) {
      const [generation, version] = table[id]
      if (generation > (lives.get(id)?.[0] ?? 0)) lives.set(id, [generation, new Life()])
      const [current, life] = lives.get(id) ?? []
      if (generation === current) life?.hear(version)
    }
  })

  node.on('suspicion', ({ threshold }) => {
    const phis = [...lives].map(([id, [, life]]) => [id, life.phi] as const)
    const suspects = phis.filter(([, phi]) => phi > threshold).map(([id]) => id)
    return { type: 'suspicion_ok', phi: Object.fromEntries(phis), suspects }
  })
}
