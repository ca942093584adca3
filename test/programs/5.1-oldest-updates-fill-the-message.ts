// Piggybacks suspicions, and then the first entries that ever changed. A later refutation travels only from its subject.
import type { Node } from 'gossip-workbench'

type Row = { node: string; state: string; incarnation: number }

const rank = ({ state, incarnation }: Row) => 3 * incarnation + ['alive', 'suspect', 'dead'].indexOf(state)

export default function (node: Node) {
  const rows = new Map(node.nodeIds.map((id) => [id, { node: id, state: 'alive', incarnation: 0 }]))
  const changed = new Set<string>()
  const listed = () => [...rows.values()].filter(({ state }) => state !== 'dead')

  function merge(row: Row) {
    if (rank(row) <= rank(rows.get(row.node))) return
    if (row.node === node.id) row = { ...row, state: 'alive', incarnation: row.incarnation + 1 }
    rows.set(row.node, row)
    changed.add(row.node)
    if (row.state === 'suspect') node.after(10_000, () => merge({ ...row, state: 'dead' }))
  }

  // Suspicions are urgent, so they go ahead of the rest.
  function news(peer: string) {
    const suspects = listed().filter(({ state }) => state === 'suspect')
    const ids = new Set([...suspects.map((row) => row.node), ...changed])
    return [node.id, peer, ...[...ids].slice(0, 5)].map((id) => rows.get(id))
  }

  async function ping(peer: string, timeoutMs: number, target?: string) {
    const reply = await node.rpc(peer, { type: 'ping', target, rows: news(peer) }, { timeoutMs })
    reply.rows.forEach(merge)
  }

  node.on('ping', async (body, { src }) => {
    body.rows.forEach(merge)
    if (body.target) await ping(body.target, 400)
    return { type: 'ack', rows: news(src) }
  })

  node.every(1000, async () => {
    const pool = listed().filter((row) => row.node !== node.id)
    const take = () => pool.splice(Math.floor(node.random() * pool.length), 1)
    const [target] = take()
    if (!target) return
    try {
      await ping(target.node, 300).catch(() =>
        Promise.any([...take(), ...take(), ...take()].map((helper) => ping(helper.node, 700, target.node))),
      )
    } catch {
      merge({ ...target, state: 'suspect' })
    }
  })

  node.on('members', () => ({ type: 'members_ok', members: listed() }))
}
