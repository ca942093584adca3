import type { Node } from 'gossip-workbench'

type Element = number | string
/** Uniquely identifies an add: the node ID and a per-node sequence number. */
type Tag = string

const gossipIntervalMs = 200

/**
 * An observed-remove set (OR-Set). Each add gets a unique tag, and a remove tombstones only the tags its node
 * has observed, so a concurrent add wins (Shapiro et al., 2011, specification 15).
 */
export default function (node: Node) {
  const added = new Map<Tag, Element>()
  const removed = new Set<Tag>()
  let adds = 0

  const tagsOf = (element: Element) =>
    [...added].filter(([tag, tagged]) => tagged === element && !removed.has(tag)).map(([tag]) => tag)

  node.on('add', ({ element }) => {
    adds += 1
    added.set(`${node.id}:${adds}`, element)
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    const tags = tagsOf(element)
    if (tags.length === 0) throw node.error(20, 'not in the set')
    for (const tag of tags) removed.add(tag)
    return { type: 'remove_ok' }
  })

  node.on('state', (body) => {
    for (const [tag, element] of body.added) added.set(tag, element)
    for (const tag of body.removed) removed.add(tag)
  })

  node.every(gossipIntervalMs, () => {
    for (const peer of node.peers)
      node.send(peer, { type: 'state', added: [...added], removed: [...removed] })
  })

  node.on('read', () => {
    const present = [...added].filter(([tag]) => !removed.has(tag)).map(([, element]) => element)
    return { type: 'read_ok', elements: [...new Set(present)] }
  })
}
