// SWIM with deadlines instead of timers. Any "alive" rumor clears the deadline, even one that loses to the suspicion.
import type { Node } from 'gossip-workbench'

type Rumor = [id: string, rank: number, incarnation: number]

export default function (node: Node) {
  const view = new Map(node.nodeIds.map((id) => [id, { rank: 0, incarnation: 0, sent: Infinity }]))
  const deadlines = new Map<string, number>()
  const waiting = new Set<number>()
  const get = (id: string) => view.get(id)!
  let nonce = 0

  function take([id, rank, incarnation]: Rumor) {
    if (rank === 0) deadlines.delete(id)
    if ((incarnation - get(id).incarnation || rank - get(id).rank) <= 0) return
    if (id === node.id) view.set(id, { rank: 0, incarnation: incarnation + 1, sent: 0 })
    else view.set(id, { rank, incarnation, sent: 0 })
    if (get(id).rank === 1) deadlines.set(id, node.now() + 9000)
  }

  function post(to: string, body: { type: string; [field: string]: unknown }) {
    const hot = node.nodeIds
      .filter((id) => get(id).sent < 25)
      .sort((a, b) => get(a).sent - get(b).sent)
      .slice(0, 5)
    for (const id of hot) get(id).sent++
    const rumors = [to, node.id, ...hot].map((id) => [id, get(id).rank, get(id).incarnation])
    node.send(to, { ...body, rumors })
  }

  node.on('knock', ({ rumors, n, back }, { src }) => {
    rumors.forEach(take)
    post(src, { type: 'here', n, back })
  })
  node.on('knock_for', ({ rumors, n, target }, { src }) => {
    rumors.forEach(take)
    post(target, { type: 'knock', n, back: src })
  })
  node.on('here', ({ rumors, n, back }) => {
    rumors.forEach(take)
    if (back) post(back, { type: 'here', n })
    else waiting.delete(n)
  })

  node.every(500, () => {
    for (const [id, at] of deadlines) if (at <= node.now()) take([id, 2, get(id).incarnation])
    const pool = node.peers.filter((id) => get(id).rank < 2)
    const draw = () => pool.splice(Math.floor(node.random() * pool.length), 1)
    const [target] = draw()
    if (!target) return
    const n = ++nonce
    const { incarnation } = get(target)
    waiting.add(n)
    post(target, { type: 'knock', n })
    node.after(130, () => {
      if (!waiting.has(n)) return
      for (const helper of [...draw(), ...draw(), ...draw()]) post(helper, { type: 'knock_for', n, target })
    })
    node.after(450, () => {
      if (waiting.delete(n)) take([target, 1, incarnation])
    })
  })

  node.on('members', () => ({
    type: 'members_ok',
    members: [...view]
      .filter(([, { rank }]) => rank < 2)
      .map(([id, { rank, incarnation }]) => ({ node: id, state: rank ? 'suspect' : 'alive', incarnation })),
  }))
}
