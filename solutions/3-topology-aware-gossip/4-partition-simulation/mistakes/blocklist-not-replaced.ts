/** Bug: `partition` adds to the blocklist instead of replacing it. */
import type { Body, Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const blocked = new Set<string>()

  node.filter(({ src }) => !blocked.has(src))

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('partition', (body) => {
    for (const peer of body.blocked) blocked.add(peer)
    return { type: 'partition_ok' }
  })

  node.on('heal', () => {
    blocked.clear()
    return { type: 'heal_ok' }
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    gossip()
    return { type: 'broadcast_ok' }
  })

  node.on('state', ({ messages }: { messages: Value[] }) => {
    for (const message of messages) seen.add(message)
  })

  node.every(400, gossip)

  function gossip() {
    for (const peer of node.peers) send(peer, { type: 'state', messages: [...seen] })
  }

  function send(peer: string, body: Body) {
    if (!blocked.has(peer)) node.send(peer, body)
  }

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
