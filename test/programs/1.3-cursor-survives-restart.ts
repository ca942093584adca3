import type { Node } from 'gossip-workbench'
function shuffle(items) {
  const a = [...items]
  for (let i = a.length - 1; i > 0; i--) {
    const j = Math.floor(Math.random() * (i + 1))
    ;[a[i], a[j]] = [a[j], a[i]]
  }
  return a
}
export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  let neighbors: string[] = []
  node.on('topology', ({ topology }) => { neighbors = topology[node.id]; return { type: 'topology_ok' } })
  node.on('broadcast', ({ message }) => { seen.add(message); return { type: 'broadcast_ok' } })
  function merge(values) { for (const v of values) seen.add(v) }
  const cursor = {}
  node.on('pull', ({ from }) => ({ type: 'pull_ok', values: [...seen].slice(from), next: seen.size }))
  node.every(115, () => {
    for (const peer of shuffle(neighbors).slice(0, 2))
      node.rpc(peer, { type: 'pull', from: cursor[peer] ?? 0 }).then(reply => {
        merge(reply.values)
        cursor[peer] = Math.max(cursor[peer] ?? 0, reply.next)
      }, () => {})
  })
}
