/**
 * Computes a digest only for clients. Peers exchange the values that the other isn't known to have, so a peer that
 * restarts never gets them again.
 */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const known = new Map(node.peers.map((peer) => [peer, new Set<Value>()]))
  const listUnknownTo = (peer: string) => [...seen].filter((value) => !known.get(peer)?.has(value))

  function learn(peer: string, values: Value[]) {
    for (const value of values) {
      seen.add(value)
      known.get(peer)?.add(value)
    }
  }

  async function exchange(peer: string) {
    const messages = listUnknownTo(peer)
    const reply = await node.rpc(peer, { type: 'sync', messages })
    learn(peer, [...messages, ...reply.messages])
  }

  let round = 0
  node.every(100, () => {
    exchange(node.peers[round++ % node.peers.length] as string).catch(() => {})
  })

  node.on('sync', ({ messages }, { src }) => {
    learn(src, messages)
    return { type: 'sync_ok', messages: listUnknownTo(src) }
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('digest', () => {
    const encoded = [...seen].map((value) => JSON.stringify(value))
    return { type: 'digest_ok', digest: encoded.sort().join() }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
