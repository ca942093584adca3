// Bug: rejection sampling gives up after 3n draws.
// Rule: Forwards a new value to K distinct peers.
// Run: 25 nodes, fanout 22, a few broadcasts. About one wave in five has fewer than 22 targets.
// Report: https://github.com/hashicorp/memberlist/pull/350
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })
  let fanout = 2
  node.on('configure', (body) => {
    fanout = body.fanout
    return { type: 'configure_ok' }
  })
  function pick(pool: string[]) {
    if (pool.length <= fanout) return pool
    const chosen = new Set<string>()
    for (let i = 0; i < 3 * node.nodeIds.length && chosen.size < fanout; i++)
      chosen.add(pool[Math.floor(node.random() * pool.length)])
    return [...chosen]
  }
  function learn(message: Value, from: string) {
    if (seen.has(message)) return
    seen.add(message)
    for (const peer of pick(node.peers.filter((p) => p !== from))) node.send(peer, { type: 'gossip', message })
  }
  node.on('gossip', ({ message }, { src }) => learn(message, src))
}
