import { attack, type Challenge, leavesGap } from '#challenges'
import { fullMeshTopology } from '#scenarios'

const { send, drop } = attack
const broadcast = { type: 'broadcast' }

export const challenges: Challenge[] = [
  {
    slug: 'one-message',
    title: 'One message cuts off six nodes',
    goal: 'Make six of the seven nodes miss a value for good.',
    note: 'To see the tree, broadcast a value and press space.',
    cluster: fullMeshTopology(7),
    requests: [broadcast, { type: 'tree_info' }],
    faults: { drop: 1 },
    evaluate: leavesGap(({ missing }) => missing.length < 6 && 'six nodes must miss it'),
    hint: 'Which nodes have only one link in the tree? Ask them with tree_info, or watch a broadcast.',
    lesson:
      'Every link of a tree is the only way to the nodes behind it, and from a leaf, that is all of them. ' +
      'Task 3.2 uses acks to notice a loss.',
    attacks: (nodes) => nodes.map((origin) => [send(origin, broadcast), drop()]),
  },
]
