// Bug: dead entries are deleted after 5 min, so a restarted peer's initial list revives them.
// Rule: A dropped node must not reappear until it restarts.
// Run: n5 crashes for good. 6 min later n2 restarts, and gossips "n5 alive, 0". n1 lists n5 again.
// Report: https://github.com/pathosDev/actor-ts/issues/940
import type { Node } from 'gossip-workbench'

function sample<T>(items: readonly T[], k: number): T[] {
  const pool = [...items]
  const out: T[] = []
  while (out.length < k && pool.length) out.push(pool.splice(Math.floor(Math.random() * pool.length), 1)[0])
  return out
}

export default function (node: Node) {
  const RANK = { alive: 0, suspect: 1, dead: 2 }
  type Member = { node: string; state: keyof typeof RANK; incarnation: number }
  const members = new Map<string, Member>(node.nodeIds.map((id) => [id, { node: id, state: 'alive', incarnation: 0 }]))
  const table = () => [...members.values()]
  const others = () => table().filter((m) => m.node !== node.id && m.state !== 'dead')
  function apply(m: Member) {
    const old = members.get(m.node)
    const newer = old ? (m.incarnation - old.incarnation || RANK[m.state] - RANK[old.state]) > 0 : m.state === 'alive'
    if (!newer) return
    if (m.node === node.id) {
      const self: Member = { node: node.id, state: 'alive', incarnation: m.incarnation + 1 }
      members.set(node.id, self)
      for (const peer of node.peers) node.send(peer, { type: 'refute', member: self })
      return
    }
    members.set(m.node, m)
    const unchanged = () => members.get(m.node) === m
    if (m.state === 'suspect') node.after(10_000, () => unchanged() && apply({ ...m, state: 'dead' }))
    if (m.state === 'dead') node.after(300_000, () => unchanged() && members.delete(m.node))
  }
  async function call(peer: string, body: { type: string; target?: string }, timeoutMs: number): Promise<boolean> {
    const reply = await node.rpc(peer, { ...body, table: table() }, { timeoutMs }).catch(() => null)
    reply?.table.forEach(apply)
    return reply?.ok ?? false
  }
  const ping = (peer: string) => call(peer, { type: 'ping' }, 150)
  node.on('refute', ({ member }) => apply(member))
  node.on('ping', (body) => {
    body.table.forEach(apply)
    return { type: 'ack', ok: true, table: table() }
  })
  node.on('ping_req', async (body) => {
    body.table.forEach(apply)
    return { type: 'ack', ok: await ping(body.target), table: table() }
  })
  let order: string[] = []
  node.every(1000, async () => {
    // Tell suspects directly, so that they can refute in time.
    for (const m of others()) if (m.state === 'suspect') void ping(m.node)
    const ids = others().map((m) => m.node)
    order = order.filter((id) => ids.includes(id))
    if (!order.length) order = sample(ids, ids.length)
    const target = order.pop()
    if (!target) return
    const probed = members.get(target)!
    if (await ping(target)) return
    for (let attempt = 0; attempt < 2; attempt++) {
      const helpers = sample(ids.filter((id) => id !== target), 3)
      const acks = await Promise.all(helpers.map((h) => call(h, { type: 'ping_req', target }, 300)))
      if (acks.includes(true)) return
    }
    apply({ ...probed, state: 'suspect' })
  })
  node.on('members', () => ({ type: 'members_ok', members: table().filter((m) => m.state !== 'dead') }))
}
