// SWIM as one async loop. Only the probe that raised a suspicion waits for it to run out, so gossip starts no countdown.
import type { Node } from 'gossip-workbench'

type Row = { node: string; state: string; incarnation: number }
const states = ['alive', 'suspect', 'gone']

export default function (node: Node) {
  const rows = node.nodeIds.map((id): Row => ({ node: id, state: 'alive', incarnation: 0 }))
  const sleep = (ms: number) => new Promise<void>((resolve) => node.after(ms, resolve))
  const listed = () => rows.filter(({ state }) => state !== 'gone')

  function put(news: Row) {
    const row = rows.find((other) => other.node === news.node)!
    const lead = news.incarnation - row.incarnation || states.indexOf(news.state) - states.indexOf(row.state)
    if (lead <= 0) return false
    if (row.node === node.id) row.incarnation = news.incarnation + 1
    else Object.assign(row, news)
    return true
  }

  async function call(peer: string, type: string, timeoutMs: number, target?: string) {
    const reply = await node.rpc(peer, { type, target, rows }, { timeoutMs })
    reply.rows.forEach(put)
  }

  async function accuse(row: Row) {
    if (!put({ ...row, state: 'suspect' })) return
    await sleep(12_000)
    put({ ...row, state: 'gone' })
  }

  async function probeForever() {
    for (;;) {
      await sleep(800)
      const pool = listed().filter((row) => row.node !== node.id)
      const draw = () => pool.splice(Math.floor(node.random() * pool.length), 1)
      const [target] = draw().map((row) => ({ ...row }))
      if (!target) continue
      const relay = (helper: Row) => call(helper.node, 'relay', 400, target.node)
      await call(target.node, 'sync', 200)
        .catch(() => Promise.any([...draw(), ...draw(), ...draw()].map(relay)))
        .catch(() => void accuse(target))
    }
  }

  node.on('sync', (body) => {
    body.rows.forEach(put)
    return { type: 'sync_ok', rows }
  })
  node.on('relay', async (body) => {
    body.rows.forEach(put)
    await call(body.target, 'sync', 200)
    return { type: 'relay_ok', rows }
  })
  node.on('members', () => ({ type: 'members_ok', members: listed() }))
  void probeForever()
}
