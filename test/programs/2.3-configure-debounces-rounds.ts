// Weakness: every configure restarts the full wait, even if the interval is unchanged.
// It must pass, because the task says that clients send too few configures to starve a node.
// Outside the task: send configure(2, 200) to each node every 150 ms for 10 s, and broadcast at 1 s. No round runs, and the
// value stays put.
// Report: https://github.com/cloudquery/plugin-sdk/pull/1056
import type { Node } from 'gossip-workbench'

type Value = number | string

function sample<T>(items: readonly T[], k: number): T[] {
  const pool = [...items]
  const out: T[] = []
  while (out.length < k && pool.length) out.push(pool.splice(Math.floor(Math.random() * pool.length), 1)[0])
  return out
}

export default function (node: Node) {
  const seen = new Set<Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  let fanout = 2
  let interval = 200
  let timer = node.after(interval, round)
  function round() {
    timer = node.after(interval, round)
    for (const peer of sample(node.peers, fanout))
      node.rpc(peer, { type: 'gossip_sync', values: [...seen] }).then(
        ({ values }) => values.forEach((value: Value) => seen.add(value)),
        () => {},
      )
  }
  node.on('configure', (body) => {
    fanout = body.fanout
    interval = body.gossip_interval_ms
    timer.cancel()
    timer = node.after(interval, round)
    return { type: 'configure_ok' }
  })
  node.on('gossip_sync', ({ values }) => {
    const theirs = new Set<Value>(values)
    for (const value of theirs) seen.add(value)
    return { type: 'gossip_sync_ok', values: [...seen].filter((v) => !theirs.has(v)) }
  })
}
