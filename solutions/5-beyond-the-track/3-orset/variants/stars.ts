// Earns the star: a version vector, and no tombstones.

import type { Node } from 'gossip-workbench'

type Element = number | string
/**
 * Maps an incarnation of a node to a counter. Each pair is a dot: the unique ID
 * of one add.
 */
type Dots = { [incarnation: string]: number }

const fanout = 3
const gossipIntervalMs = 200

/**
 * An add-wins OR-Set without tombstones (Bieniusa et al., 2012). Each element
 * keeps the dots of its adds, and the version vector `seen` summarizes every
 * dot this replica has observed.
 *
 * If a replica has observed a dot but no longer stores it, that add was
 * removed. So a merge keeps a dot only if both replicas store it or one hasn't
 * observed it yet.
 *
 * This assumes that the set is small enough to send in every round. Task 5.6
 * replicates a store in 1,400-byte packets.
 */
export default function (node: Node<'5.3'>) {
  // A restarted node counts from 0 again. Under its old ID, its new adds would
  // look already removed.
  const incarnation = `${node.id}-${node.random().toString(36).slice(2, 8)}`
  let elements = new Map<Element, Dots>()
  let seen: Dots = {}

  node.on('add', ({ element }) => {
    const counter = (seen[incarnation] ?? 0) + 1
    seen = { ...seen, [incarnation]: counter }
    // The new dot supersedes all of the element's dots that this replica
    // has observed.
    elements.set(element, { [incarnation]: counter })
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!elements.delete(element)) throw node.error(20, 'not in the set')
    return { type: 'remove_ok' }
  })

  node.on('state', (remote: { elements: [Element, Dots][]; seen: Dots }) => {
    const remoteElements = new Map(remote.elements)
    const merged = new Map<Element, Dots>()
    const candidates = new Set([...elements.keys(), ...remoteElements.keys()])
    for (const element of candidates) {
      const localDots = elements.get(element) ?? {}
      const remoteDots = remoteElements.get(element) ?? {}
      const liveDots = mergeDots(localDots, remoteDots, remote)
      if (Object.keys(liveDots).length > 0) merged.set(element, liveDots)
    }
    elements = merged
    // Merge the version vectors last. The loop above needs the old one to tell
    // new adds from removed ones.
    for (const [id, counter] of Object.entries(remote.seen)) {
      seen = { ...seen, [id]: Math.max(seen[id] ?? 0, counter) }
    }
  })

  function mergeDots(
    localDots: Dots,
    remoteDots: Dots,
    remote: { seen: Dots },
  ) {
    const liveDots: Dots = {}
    for (const [id, counter] of Object.entries(localDots)) {
      if (remoteDots[id] === counter || counter > (remote.seen[id] ?? 0))
        liveDots[id] = counter
    }
    for (const [id, counter] of Object.entries(remoteDots)) {
      if (counter > (seen[id] ?? 0)) liveDots[id] = counter
    }
    return liveDots
  }

  node.every(gossipIntervalMs, () => {
    for (const peer of samplePeers(node))
      node.send(peer, { type: 'state', elements: [...elements], seen })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements.keys()] }))
}

/**
 * Picks up to `fanout` random peers, so a node sends no more messages per round
 * as the cluster grows.
 */
function samplePeers(node: Pick<Node, 'peers' | 'random'>): string[] {
  const pool = [...node.peers]
  const picked: string[] = []
  while (picked.length < fanout && pool.length > 0) {
    picked.push(...pool.splice(Math.floor(node.random() * pool.length), 1))
  }
  return picked
}
