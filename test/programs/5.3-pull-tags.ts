import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const tags = new Map<string, number | string>()
  const removed = new Set<string>()
  let next = 0
  const live = () => [...tags].filter(([tag]) => !removed.has(tag))
  node.on('add', ({ element }) => {
    tags.set(`${node.id}-${next++}`, element)
    return { type: 'add_ok' }
  })
  node.on('remove', ({ element }) => {
    if (!live().some(([, v]) => v === element)) throw node.error(20)
    for (const [tag, value] of live()) if (value === element) removed.add(tag)
    return { type: 'remove_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...new Set(live().map(([, v]) => v))] }))
  node.on('pull', ({ known }) => ({
    type: 'pull_ok',
    tags: [...tags].filter(([tag]) => !known.includes(tag)),
    removed: [...removed].filter((tag) => !known.includes(tag)),
  }))
  node.every(200, async () => {
    for (const peer of node.peers)
      node.rpc(peer, { type: 'pull', known: [...tags.keys()] }).then((reply) => {
        for (const [tag, value] of reply.tags) tags.set(tag, value)
        for (const tag of reply.removed) removed.add(tag)
      }, () => {})
  })
}
