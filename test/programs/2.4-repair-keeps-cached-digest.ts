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
  node.on('broadcast', ({ message }) => { seen.add(message); cached = null; return { type: 'broadcast_ok' } })
  function merge(values) { for (const v of values) seen.add(v) }
  function hash(text, h) {
    for (let i = 0; i < text.length; i++) { h = Math.imul(h ^ text.charCodeAt(i), 16777619); h ^= h >>> 15 }
    return (h >>> 0).toString(16)
  }
  let cached = null
  function digest() {
    if (cached) return cached
    const text = [...seen].map(v => JSON.stringify(v)).sort().join()
    return cached = hash(text, 2166136261) + '-' + hash(text, 12345)
  }
  node.on('digest', () => ({ type: 'digest_ok', digest: digest() }))
  node.on('probe', body => body.digest === digest() ? { type: 'same' } : { type: 'differs', values: [...seen] })
  node.on('repair', ({ values }) => merge(values))
  node.every(200, async () => {
    const peer = shuffle(node.peers)[0]
    if (!peer) return
    const reply = await node.rpc(peer, { type: 'probe', digest: digest() }).catch(() => null)
    if (reply?.type !== 'differs') return
    const theirs = new Set(reply.values)
    merge(reply.values)
    cached = null
    node.send(peer, { type: 'repair', values: [...seen].filter(v => !theirs.has(v)) })
  })
}
