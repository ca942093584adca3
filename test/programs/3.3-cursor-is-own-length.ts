import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'3.3'>) {
  const seen = new Set<Value>()
  const log: Value[] = []
  const cursors = new Map<string, number>()

  const slot = node.nodeIds.indexOf(node.id)
  const links = node.nodeIds.slice(4 * slot + 1, 4 * slot + 5)
  if (slot > 0) links.push(node.nodeIds[Math.floor((slot - 1) / 4)]!)

  function deliver(message: Value, from: string) {
    if (seen.has(message)) return
    seen.add(message)
    log.push(message)
    for (const link of links) {
      if (link !== from) node.send(link, { type: 'tree_broadcast', message })
    }
  }

  async function pull() {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer === undefined) return
    const offset = cursors.get(peer) ?? 0
    const page = await node.rpc(peer, { type: 'fetch', offset }).catch(() => undefined)
    if (page === undefined) return
    for (const value of page.entries) deliver(value, peer)
    cursors.set(peer, log.length)
  }

  node.every(700, pull)
  node.on('fetch', ({ offset }) => ({ type: 'fetch_ok', entries: log.slice(offset) }))
  node.on('tree_broadcast', ({ message }, { src }) => deliver(message, src))

  node.on('broadcast', ({ message }, { src }) => {
    deliver(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
