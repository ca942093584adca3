import type { Node } from '../../../lib/simulator/node/api.ts'
import type { Value } from '../../../lib/simulator/protocol/message.ts'
import { installBroadcastHandlers } from '../../support/programs.ts'

/** Sends its full state to every peer at each interval. */
export const createFullStateProgram = (intervalMs: number) => (node: Node) => {
  const seen = installBroadcastHandlers(node)
  node.on('gossip', ({ messages }) => {
    for (const message of messages) seen.add(message)
  })
  node.every(intervalMs, () => {
    for (const peer of node.peers) node.send(peer, { type: 'gossip', messages: [...seen] })
  })
}

/**
 * Resends each batch until it is acked. Deliberately buggy: acks have no sequence number, so a late or
 * duplicate ack can acknowledge a batch that never arrived.
 */
export function unnumberedAckProgram(node: Node): void {
  const links = new Map(node.peers.map((peer) => [peer, { waiting: [] as Value[], sent: [] as Value[] }]))
  const seen = installBroadcastHandlers(node, (message, src) => {
    for (const [peer, { waiting }] of links) if (peer !== src) waiting.push(message)
  })
  node.on('batch', ({ messages }, { src }) => {
    for (const message of messages) seen.add(message)
    node.send(src, { type: 'ack' })
  })
  node.on('ack', (_, { src }) => {
    const link = links.get(src)
    if (link !== undefined) link.sent = []
  })
  node.every(200, () => {
    for (const [peer, link] of links) {
      if (link.sent.length === 0) link.sent = link.waiting.splice(0)
      if (link.sent.length > 0) node.send(peer, { type: 'batch', messages: link.sent })
    }
  })
}
