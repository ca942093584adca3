// Passes 0.1, with a local import. Café.
import type { Node } from 'gossip-workbench'
import { toReply } from '../reply.ts'

export default function (node: Node<'0.1'>) {
  node.on('echo', ({ echo }) => toReply(echo))
}
