/** Half-repair: attaches the set to only every fourth digest, so idle traffic still grows with the data. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()

  let rounds = 0

  function digest(): string {
    const encoded = [...seen].map((value) => JSON.stringify(value))
    return hash(encoded.sort().join())
  }

  function learn(messages: Value[]) {
    for (const message of messages) seen.add(message)
  }

  async function exchange() {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer === undefined) return
    const sync = {
      type: 'digest_sync',
      remote_digest: digest(),
      remote_messages: ++rounds % 4 === 0 ? [...seen] : [],
    }
    const { match, local_messages } = await node.rpc(peer, sync)
    if (!match) learn(local_messages)
  }

  node.every(450, () => exchange().catch(() => {}))

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('digest', () => ({ type: 'digest_ok', digest: digest() }))

  node.on('digest_sync', ({ remote_digest, remote_messages }) => {
    if (remote_digest === digest()) return { type: 'digest_sync_ok', match: true }
    learn(remote_messages ?? [])
    return { type: 'digest_sync_ok', match: false, local_messages: [...seen] }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

function hash(text: string): string {
  let [a, b] = [0x811c9dc5, 0x1000193]
  for (let index = 0; index < text.length; index++) {
    a = Math.imul(a ^ text.charCodeAt(index), 0x01000193)
    b = Math.imul(b ^ text.charCodeAt(index), 0x5bd1e995)
  }
  return [a, b].map((half) => (half >>> 0).toString(16)).join('')
}
