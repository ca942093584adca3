// Bug: a size-triggered flush leaves the linger timer armed, and the next batch relies on it.
// Rule: No value waits at a node longer than max_delay_ms.
// Run: configure(2, 500); two values fill a batch at t=0. At 100 ms, with the buffer empty, configure(10, 10)
// and broadcast a third. It waits about 400 ms.
// Report: https://github.com/grafana/mimir/pull/15805
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  let neighbors: string[] = []
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })
  let maxBatch = 10
  let maxDelay = 50
  let buffer: { value: Value; from: string }[] = []
  let timer: { cancel(): void } | undefined
  node.on('configure', (body) => {
    maxBatch = body.max_batch
    maxDelay = body.max_delay_ms
    return { type: 'configure_ok' }
  })
  function flush() {
    for (const peer of neighbors) {
      const messages = buffer.filter((e) => e.from !== peer).map((e) => e.value)
      if (messages.length) node.send(peer, { type: 'batch', messages })
    }
    buffer = []
  }
  function learn(value: Value, from: string) {
    if (seen.has(value)) return
    seen.add(value)
    buffer.push({ value, from })
    if (buffer.length >= maxBatch) return flush()
    timer ??= node.after(maxDelay - 1, () => {
      timer = undefined
      flush()
    })
  }
  node.on('batch', ({ messages }, { src }) => {
    for (const value of messages) learn(value, src)
  })
}
