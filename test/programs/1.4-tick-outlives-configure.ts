import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'1.4'>) {
  const seen = new Set<Value>()
  let maxBatch = 10
  let maxDelayMs = 50
  let neighbors: string[] = []
  const queues = new Map<string, Value[]>()

  function drain(dest: string) {
    const queue = queues.get(dest) ?? []
    while (queue.length > 0) node.send(dest, { type: 'batch', messages: queue.splice(0, maxBatch) })
  }

  function accept(values: Value[], src: string) {
    for (const value of values) {
      if (seen.has(value)) continue
      seen.add(value)
      for (const dest of neighbors) {
        if (dest === src) continue
        const queue = queues.get(dest) ?? []
        queues.set(dest, queue)
        queue.push(value)
        if (queue.length >= maxBatch) drain(dest)
      }
    }
  }

  function tick() {
    for (const dest of neighbors) drain(dest)
    node.after(maxDelayMs - 2, tick)
  }
  tick()

  node.on('configure', ({ max_batch, max_delay_ms }) => {
    maxBatch = max_batch
    maxDelayMs = max_delay_ms
    return { type: 'configure_ok' }
  })

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    accept([message], src)
    return { type: 'broadcast_ok' }
  })

  node.on('batch', ({ messages }, { src }) => {
    accept(messages, src)
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
