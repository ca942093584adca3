// Correct. Piggybacks the six least-sent updates, 3 · log₂ N times each, and has no fixed slot for the sender's entry.
// It waits 500 ms for an ack, and then 500 ms for two helpers.
import type { Node } from 'gossip-workbench'

type Row = { node: string; state: string; incarnation: number }

const rank = ({ state, incarnation }: Row) => 3 * incarnation + ['alive', 'suspect', 'dead'].indexOf(state)

export default function (node: Node) {
  const rows = new Map(node.nodeIds.map((id) => [id, { node: id, state: 'alive', incarnation: 0 }]))
  const sendCounts = new Map<string, number>()
  const maxSends = 3 * Math.ceil(Math.log2(node.nodeIds.length + 1))
  const listed = () => [...rows.values()].filter(({ state }) => state !== 'dead')

  function merge(row: Row) {
    const known = rows.get(row.node)
    // The sender missed an update, so spread that one again.
    if (rank(row) < rank(known) && !sendCounts.has(row.node)) sendCounts.set(row.node, 0)
    if (rank(row) <= rank(known)) return
    if (row.node === node.id && row.state !== 'alive') row = { ...row, state: 'alive', incarnation: row.incarnation + 1 }
    rows.set(row.node, row)
    sendCounts.set(row.node, 0)
    if (row.state === 'suspect') node.after(10_000, () => merge({ ...row, state: 'dead' }))
  }

  function news(peer: string) {
    const picked = [...sendCounts].sort((a, b) => a[1] - b[1]).slice(0, 6)
    for (const [id, count] of picked) {
      if (count + 1 < maxSends) sendCounts.set(id, count + 1)
      else sendCounts.delete(id)
    }
    const ids = picked.map(([id]) => id)
    if (rows.get(peer).state !== 'alive') ids.push(peer)
    return ids.map((id) => rows.get(id))
  }

  async function ping(peer: string, target?: string) {
    const reply = await node.rpc(peer, { type: 'ping', target, rows: news(peer) }, { timeoutMs: 500 })
    reply.rows.forEach(merge)
  }

  node.on('ping', async (body, { src }) => {
    body.rows.forEach(merge)
    if (body.target) await ping(body.target)
    return { type: 'ack', rows: news(src) }
  })

  node.every(1000, async () => {
    const pool = listed().filter((row) => row.node !== node.id)
    const take = () => pool.splice(Math.floor(node.random() * pool.length), 1)
    const [target] = take()
    if (!target) return
    try {
      await ping(target.node).catch(() =>
        Promise.any([...take(), ...take()].map((helper) => ping(helper.node, target.node))),
      )
    } catch {
      merge({ ...target, state: 'suspect' })
    }
  })

  node.on('members', () => ({ type: 'members_ok', members: listed() }))
}
