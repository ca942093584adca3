import { attack, type Challenge, leavesGap, listPairs } from '#challenges'
import { rectangularGridTopology } from '#scenarios'

const { send, wait, crash } = attack
const broadcast = { type: 'broadcast' }

export const challenges: Challenge[] = [
  {
    slug: 'split-tree',
    title: 'One crash splits the tree',
    goal: 'Make a value reach at least two live nodes, and miss at least two for good.',
    note: 'To see the tree, broadcast a value and press space.',
    cluster: rectangularGridTopology(6, 3),
    requests: [broadcast],
    faults: { crash: 1 },
    evaluate: leavesGap(
      ({ missing, holders }) =>
        Math.min(missing.length, holders.length) < 2 &&
        'at least two live nodes must have it, and two must lack it',
    ),
    hint: 'Broadcast once without faults, and watch which links the tree uses. Which node has two others on each side?',
    lesson:
      'The grid still connects the live nodes, but a tree has only one path between any two. ' +
      'Task 1.3 adds redundancy by gossiping with random neighbors.',
    attacks: (nodes) =>
      listPairs(nodes).map(([relay, origin]) => [crash(relay), wait(1000), send(origin, broadcast)]),
  },
]
