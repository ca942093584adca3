import type { Node } from '../../lib/simulator/node/api.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
import type { Topology } from '../../lib/simulator/trace/plan.ts'
import { installBroadcastHandlers } from './programs.ts'

/** Forwards each new value to the selected neighbors, skipping the sender unless `echoes` is set. */
export function createForwardingProgram(
  selectNeighbors: (node: Node, topology: Topology) => string[],
  send: (node: Node, to: string, message: Value) => void = (node, to, message) =>
    node.send(to, { type: 'broadcast', message }),
  { echoes = false }: { echoes?: boolean } = {},
) {
  return (node: Node): void => {
    let neighbors: string[] = []
    installBroadcastHandlers(node, (message, src) => {
      for (const to of neighbors) if (echoes || to !== src) send(node, to, message)
    })
    node.on('topology', ({ topology }) => {
      neighbors = selectNeighbors(node, topology)
      return { type: 'topology_ok' }
    })
  }
}

export function allNeighbors(node: Node, topology: Topology): string[] {
  return topology[node.id] ?? []
}

/** A node's neighbors in the line n1–n2–n3–…, ignoring the topology's edges. */
export function lineNeighbors(node: Node, topology: Topology): string[] {
  const ids = Object.keys(topology)
  const index = ids.indexOf(node.id)
  return [ids[index - 1], ids[index + 1]].filter((id) => id !== undefined)
}

/** Also acks each forwarded value, with a message that contains the value and isn't a reply. */
export const withValueAcks = (main: (node: Node) => unknown) => (node: Node) => {
  main(node)
  node.on('ack', () => {})
  node.filter(({ src, body }) => {
    if (body.type === 'broadcast' && src.startsWith('n'))
      node.send(src, { type: 'ack', message: body.message })
    return true
  })
}
