import type { Node, Timer } from 'gossip-workbench'

type Value = number | string

/**
 * A flood with batching. New values wait in a buffer. The node flushes it when
 * it holds `maxBatch` values, or when its oldest value has waited `maxDelayMs`.
 *
 * This assumes that no message is lost and no node crashes. A batch is sent
 * only once, and a crash destroys the acknowledged values in the buffer.
 */
export default function (node: Node<'1.4'>) {
  const seen = new Set<Value>()
  let neighbors: string[] = []
  let maxBatch = 10
  let maxDelayMs = 50
  const buffer: { value: Value; src: string }[] = []
  let timer: Timer | undefined

  function learn(value: Value, src: string) {
    if (seen.has(value)) return
    seen.add(value)
    buffer.push({ value, src })
    if (buffer.length >= maxBatch) flush()
    // Never restart a running timer, or a steady trickle of values would keep
    // postponing the flush.
    else timer ??= node.after(maxDelayMs, flush)
  }

  function flush() {
    timer?.cancel()
    timer = undefined
    const batch = buffer.splice(0)
    for (const neighbor of neighbors) {
      // As in 1.1, a value doesn't go back to its sender.
      const messages = batch
        .filter(({ src }) => src !== neighbor)
        .map(({ value }) => value)
      if (messages.length > 0) node.send(neighbor, { type: 'batch', messages })
    }
  }

  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('batch', ({ messages }, { src }) => {
    for (const value of messages) learn(value, src)
  })

  node.on('configure', ({ max_batch, max_delay_ms }) => {
    // A running timer has the old delay, which may be too long for new values.
    flush()
    maxBatch = max_batch
    maxDelayMs = max_delay_ms
    return { type: 'configure_ok' }
  })

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
