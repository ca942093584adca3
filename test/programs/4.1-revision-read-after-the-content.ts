// Bug: reads the peer's revision after its content, so it skips an add between the two requests.
export default function (node) {
  const set = new Set()
  const merged = new Map()
  const addAll = (elements) => elements.forEach((element) => set.add(element))

  node.on('add', ({ element }) => (set.add(element), { type: 'add_ok' }))
  node.on('merge', ({ elements }) => (addAll(elements), { type: 'merge_ok' }))
  node.on('read', () => ({ type: 'read_ok', elements: [...set] }))
  node.on('revision', () => ({ type: 'revision_ok', revision: set.size }))
  node.on('content', ({ since }) => ({ type: 'content_ok', revision: set.size, elements: set.size > since ? [...set] : [] }))

  async function pull(peer) {
    const content = await node.rpc(peer, { type: 'content', since: merged.get(peer) ?? 0 })
    if (content.elements.length === 0) return
    addAll(content.elements)
    const latest = await node.rpc(peer, { type: 'revision' })
    merged.set(peer, latest.revision)
  }

  node.every(300, () => {
    for (const peer of node.peers) pull(peer).catch(() => {})
  })
}
