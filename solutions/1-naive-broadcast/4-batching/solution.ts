import type { Message, Node, Timer } from 'gossip-workbench'

type Value = number | string

/**
 * Flooding with batching. The buffer is flushed when it holds `maxBatch` values or its oldest value has
 * waited `maxDelayMs`, whichever comes first.
 *
 * Two refinements earn the bonus stars. A node skips the sender's neighbors, which the sender already covers,
 * so nothing is relayed on a complete graph. And it acks a client only after another node has the value, so
 * an acked value survives this node's crash.
 */
export default function (node: Node<'1.4'>) {
  const seen = new Set<Value>()
  let topology: { [id: string]: string[] } = {}
  let maxBatch = 10
  let maxDelayMs = 50

  let buffer: { value: Value; recipients: string[] }[] = []
  let timer: Timer | undefined
  /** Values that no neighbor has acked yet, with the client requests waiting on each. */
  const unacked = new Map<Value, Message[]>()

  function learn(value: Value, src: string) {
    if (seen.has(value)) return
    // Store before buffering, so that `read` includes values that haven't been flushed yet.
    seen.add(value)
    const covered = [src, ...(topology[src] ?? [])]
    const recipients = (topology[node.id] ?? []).filter((neighbor) => !covered.includes(neighbor))
    if (recipients.length === 0) return
    buffer.push({ value, recipients })
    if (buffer.length >= maxBatch) flush()
    // Never restart a running timer, or a steady trickle of values would keep postponing the flush.
    else timer ??= node.after(maxDelayMs, flush)
  }

  function flush() {
    timer?.cancel()
    timer = undefined
    // Swap the buffer out once, so that every neighbor's batch comes from the same snapshot.
    const pending = buffer
    buffer = []
    for (let start = 0; start < pending.length; start += maxBatch) {
      const batch = pending.slice(start, start + maxBatch)
      for (const neighbor of new Set(batch.flatMap(({ recipients }) => recipients))) {
        const entries = batch.filter(({ recipients }) => recipients.includes(neighbor))
        void sendBatch(
          neighbor,
          entries.map(({ value }) => value),
        )
      }
    }
  }

  async function sendBatch(neighbor: string, messages: Value[]) {
    try {
      await node.rpc(neighbor, { type: 'batch', messages })
    } catch {
      // The neighbor is down. An ack from any other neighbor is enough.
      return
    }
    for (const value of messages) {
      for (const request of unacked.get(value) ?? []) node.reply(request, { type: 'broadcast_ok' })
      unacked.delete(value)
    }
  }

  node.on('topology', (body) => {
    topology = body.topology
    return { type: 'topology_ok' }
  })

  node.on('configure', ({ max_batch, max_delay_ms }) => {
    if (max_batch < 1 || max_delay_ms < 0)
      throw node.error(12, 'max_batch must be at least 1, and max_delay_ms must not be negative.')
    maxBatch = max_batch
    maxDelayMs = max_delay_ms
    // Flush now, so that the new limits can't delay values buffered under the old ones.
    flush()
    return { type: 'configure_ok' }
  })

  node.on('broadcast', ({ message: value }, request) => {
    const hasNoNeighbors = (topology[node.id] ?? []).length === 0
    const waiting = unacked.get(value)
    // Ack immediately if there is no neighbor to replicate to, or another node already has the value.
    if (hasNoNeighbors || (seen.has(value) && waiting === undefined)) {
      learn(value, request.src)
      return { type: 'broadcast_ok' }
    }
    unacked.set(value, [...(waiting ?? []), request])
    learn(value, request.src)
  })

  node.on('batch', ({ messages }, { src }) => {
    for (const value of messages) learn(value, src)
    return { type: 'batch_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
