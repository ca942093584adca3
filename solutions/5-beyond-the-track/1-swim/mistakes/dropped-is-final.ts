import type { Node } from 'gossip-workbench'

type Entry = { node: string; state: 'alive' | 'suspect' | 'dropped'; incarnation: number }

const rank = { alive: 0, suspect: 1, dropped: 2 }

function isNewer(entry: Entry, held: Entry): boolean {
  if (entry.incarnation !== held.incarnation) return entry.incarnation > held.incarnation
  return rank[entry.state] > rank[held.state]
}

/** Ignores all news of a node once it has dropped it. */
export default function (node: Node) {
  const table = new Map<string, Entry>(
    node.nodeIds.map((id) => [id, { node: id, state: 'alive', incarnation: 0 }]),
  )
  const entryOf = (id: string) => table.get(id) as Entry
  let members = [...table.values()]
  let latest: string[] = []

  function store(entry: Entry) {
    table.set(entry.node, entry)
    members = [...table.values()].filter(({ state }) => state !== 'dropped')
    latest = [entry.node, ...latest.filter((id) => id !== entry.node)].slice(0, 4)
  }

  function apply(entry: Entry) {
    if (entryOf(entry.node).state === 'dropped' || !isNewer(entry, entryOf(entry.node))) return
    if (entry.node === node.id) {
      store({ node: node.id, state: 'alive', incarnation: entry.incarnation + 1 })
      return
    }
    store(entry)
    if (entry.state === 'suspect') node.after(10_000, () => apply({ ...entry, state: 'dropped' }))
  }

  const newsFor = (peer: string) => [node.id, peer, ...latest].map(entryOf).filter(isNews)
  const isNews = ({ state, incarnation }: Entry) => state !== 'alive' || incarnation > 0

  /** Rejects if no answer comes in time. */
  async function ping(peer: string, timeoutMs: number, target?: string) {
    const type = target === undefined ? 'ping' : 'ping_for'
    const { news } = await node.rpc(peer, { type, target, news: newsFor(peer) }, { timeoutMs })
    news.forEach(apply)
  }

  function draw(amount: number, except?: string): Entry[] {
    const pool = members.filter((entry) => entry.node !== node.id && entry.node !== except)
    const drawn: Entry[] = []
    while (drawn.length < amount && pool.length > 0)
      drawn.push(...pool.splice(Math.floor(node.random() * pool.length), 1))
    return drawn
  }

  function probe(target: Entry) {
    ping(target.node, 300)
      .catch(() => Promise.any(draw(3, target.node).map((helper) => ping(helper.node, 700, target.node))))
      .catch(() => apply({ ...target, state: 'suspect' }))
  }

  node.every(1000, () => draw(1).forEach(probe))

  node.on('ping', ({ news }, { src }) => {
    news.forEach(apply)
    return { type: 'ack', news: newsFor(src) }
  })

  node.on('ping_for', async ({ target, news }, { src }) => {
    news.forEach(apply)
    await ping(target, 700)
    return { type: 'ack', news: newsFor(src) }
  })

  node.on('members', () => ({ type: 'members_ok', members }))
}
