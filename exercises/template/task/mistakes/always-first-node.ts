import { cite, formatTime, type Mistake } from '#checks'

export const alwaysFirstNode: Mistake = {
  slug: 'always-first-node',
  title: "Every node uses the first node's ID",
  *evidence({ trace, index }) {
    const [first] = trace.plan.nodes
    for (const operation of index.operations) {
      const { node, reply, invokedAt } = operation
      if (node !== first && reply?.body.node === first)
        yield cite([operation], `At ${formatTime(invokedAt)}, ${node} identified itself as ${first}.`)
    }
  },
  cause: 'The program uses node.nodeIds[0], which is the same on every node.',
  fix: 'Reply with node.id, the ID of the node handling the request.',
}
