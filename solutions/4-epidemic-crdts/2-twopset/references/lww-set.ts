import type { Node } from 'gossip-workbench'

type Element = number | string
/** The latest add or remove of an element. */
type Entry = [element: Element, isIn: boolean, ts: number, by: string]

const gossipIntervalMs = 200

/**
 * A last-writer-wins (LWW) element set. For each element, the add or remove with the highest timestamp wins,
 * and the higher node ID breaks ties. A local update always gets a higher timestamp than the entry it
 * replaces, even if the clock is behind.
 */
export default function (node: Node) {
  const entries = new Map<Element, Entry>()

  function merge(entry: Entry): void {
    const [element, , ts, writer] = entry
    const [, , currentTs, currentWriter] = entries.get(element) ?? [element, false, 0, '']
    if (ts > currentTs || (ts === currentTs && writer > currentWriter)) entries.set(element, entry)
  }

  function update(element: Element, present: boolean): void {
    const [, , currentTs] = entries.get(element) ?? [element, false, 0, '']
    merge([element, present, Math.max(node.now(), currentTs + 1), node.id])
  }

  const isPresent = (element: Element) => entries.get(element)?.[1] === true

  node.on('add', ({ element }) => {
    update(element, true)
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!isPresent(element)) throw node.error(20, 'not in the set')
    update(element, false)
    return { type: 'remove_ok' }
  })

  node.on('state', (body) => {
    for (const entry of body.entries) merge(entry)
  })

  node.every(gossipIntervalMs, () => {
    for (const peer of node.peers) node.send(peer, { type: 'state', entries: [...entries.values()] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...entries.keys()].filter(isPresent) }))
}
