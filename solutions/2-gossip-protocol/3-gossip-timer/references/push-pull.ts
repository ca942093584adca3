/**
 * Push-pull gossip, for comparison: every 100 ms, each node sends its full set to a random peer, which
 * returns the values the sender is missing.
 */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()

  node.every(100, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer !== undefined) node.send(peer, { type: 'push', messages: [...seen] })
  })

  node.on('push', ({ messages }: { messages: Value[] }, { src }) => {
    const remoteValues = new Set(messages)
    const missing = [...seen].filter((message) => !remoteValues.has(message))
    learn(messages)
    node.send(src, { type: 'data', messages: missing })
  })

  node.on('data', ({ messages }: { messages: Value[] }) => learn(messages))

  function learn(messages: Value[]) {
    for (const message of messages) seen.add(message)
  }

  node.on('broadcast', ({ message }) => {
    learn([message])
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
