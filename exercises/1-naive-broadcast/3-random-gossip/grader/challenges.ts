import { attack, type Challenge, leavesGap } from '#challenges'
import { rectangularGridTopology } from '#scenarios'

const { send, wait, crash } = attack
const broadcast = { type: 'broadcast' }

export const challenges: Challenge[] = [
  {
    slug: 'no-neighbors',
    title: 'A node runs out of neighbors',
    goal: 'Make at least one live node miss a value for good, while another one has it.',
    cluster: rectangularGridTopology(6, 3),
    requests: [broadcast],
    faults: { crash: 2, drop: 3 },
    evaluate: leavesGap(({ holders }) => holders.length === 0 && 'one of them must have it'),
    hint: 'Gossip repairs any number of lost messages, but a node only ever talks to its neighbors.',
    lesson:
      'Gossip repairs a loss only while a path of live neighbors keeps trying. ' +
      'Task 2.3 picks its peers from the whole cluster, so no crash can cut a node off.',
    attacks: () => [[crash('n2'), crash('n4'), wait(1000), send('n6', broadcast)]],
  },
]
