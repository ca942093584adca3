import { cite, format, type Mistake } from '#checks'

/** Only the first mistake with evidence is reported. See `#mistakes` for those that several tasks share. */
export const mistakes: Mistake[] = [
  {
    slug: 'always-first-node',
    title: "Every node uses the first node's ID",
    cause: 'The program uses node.nodeIds[0], which is the same on every node.',
    fix: 'Reply with node.id, the ID of the node handling the request.',
    *evidence(run) {
      const [first] = run.nodes
      for (const { operation, node, at, reply } of run.exchanges('hello'))
        if (node !== first && reply.node === first)
          yield cite([operation], `At ${format.time(at)}, ${node} identified itself as ${first}.`)
    },
  },
]
