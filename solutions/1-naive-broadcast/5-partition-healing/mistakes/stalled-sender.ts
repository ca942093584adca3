/** Bug: the send loop waits for each ack without a timeout, so one dropped message blocks it forever. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const queue: { neighbor: string; message: Value }[] = []
  let neighbors: string[] = []
  let onAck = () => {}

  async function sendQueued() {
    for (const { neighbor, message } of queue.splice(0)) {
      node.send(neighbor, { type: 'relay', message })
      await new Promise<void>((resolve) => {
        onAck = resolve
      })
    }
    node.after(100, sendQueued)
  }
  node.after(100, sendQueued)

  function store(message: Value, src: string) {
    if (seen.has(message)) return
    seen.add(message)
    for (const neighbor of neighbors) if (neighbor !== src) queue.push({ neighbor, message })
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    store(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('relay', ({ message }, { src }) => {
    store(message, src)
    node.send(src, { type: 'ack' })
  })

  node.on('ack', () => onAck())

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
