import { formatTime, type Mistake } from '#checks'

export const alwaysFirstNode: Mistake = {
  slug: 'always-first-node',
  title: 'Every node answers as the first one',
  evidence({ trace, index }) {
    const [first] = trace.plan.nodes
    const found = index.operations.find(({ node, reply }) => node !== first && reply?.body.node === first)
    return (
      found && `At ${formatTime(found.invokedAt)} ${found.node} was greeted, and it answered as ${first}.`
    )
  },
  cause: 'The program takes the first name in node.nodeIds, which lists all nodes and is the same on each.',
  fix: "Answer with node.id, which is this node's own name.",
}
