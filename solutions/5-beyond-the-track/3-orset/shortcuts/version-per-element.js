/** One version per element instead of a tag per add. An odd version means present, and the higher version wins. */
export default function (node) {
  const versions = new Map()
  const versionOf = (element) => versions.get(element) ?? 0
  const contains = (element) => versionOf(element) % 2 === 1

  node.on('add', ({ element }) => {
    versions.set(element, versionOf(element) + (contains(element) ? 2 : 1))
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!contains(element)) throw node.error(20, 'not found')
    versions.set(element, versionOf(element) + 1)
    return { type: 'remove_ok' }
  })

  node.on('versions', ({ entries }) => {
    for (const [element, version] of entries) versions.set(element, Math.max(versionOf(element), version))
  })

  node.every(500, () => {
    for (const peer of node.peers) node.send(peer, { type: 'versions', entries: [...versions] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...versions.keys()].filter(contains) }))
}
