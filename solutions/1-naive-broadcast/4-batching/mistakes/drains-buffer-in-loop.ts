/** Bug: drains the buffer inside the send loop, so only the first neighbor gets the values. */
import type { Node, Timer } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const buffer: Value[] = []
  let neighbors: string[] = []
  let maxBatch = 10
  let maxDelayMs = 50
  let timer: Timer | undefined

  function flush() {
    timer?.cancel()
    timer = undefined
    for (const neighbor of neighbors) {
      node.send(neighbor, { type: 'batch', messages: buffer.splice(0, maxBatch) })
    }
  }

  function learn(value: Value) {
    if (seen.has(value)) return
    seen.add(value)
    buffer.push(value)
    if (buffer.length >= maxBatch) flush()
    else timer ??= node.after(maxDelayMs, flush)
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('configure', ({ max_batch, max_delay_ms }) => {
    maxBatch = max_batch
    maxDelayMs = max_delay_ms
    return { type: 'configure_ok' }
  })

  node.on('broadcast', ({ message }) => {
    learn(message)
    return { type: 'broadcast_ok' }
  })

  node.on('batch', ({ messages }) => {
    for (const value of messages) learn(value)
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
