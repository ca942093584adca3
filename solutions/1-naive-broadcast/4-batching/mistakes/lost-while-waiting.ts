/** Bug: clears the buffer after awaiting the acks, which discards values that arrived during the wait. */
import type { Node, Timer } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let buffer: Value[] = []
  let neighbors: string[] = []
  let maxBatch = 10
  let maxDelayMs = 50
  let timer: Timer | undefined
  let isWaiting = false

  async function flush() {
    timer?.cancel()
    timer = undefined
    if (isWaiting || buffer.length === 0) return
    isWaiting = true
    const messages = buffer.slice(0, maxBatch)
    await Promise.all(neighbors.map((neighbor) => node.rpc(neighbor, { type: 'batch', messages })))
    buffer = []
    isWaiting = false
  }

  function learn(value: Value) {
    if (seen.has(value)) return
    seen.add(value)
    buffer.push(value)
    if (buffer.length >= maxBatch) void flush()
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
    return { type: 'batch_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
