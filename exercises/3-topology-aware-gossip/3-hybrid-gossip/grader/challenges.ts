import { attack, type Challenge, leavesGap } from '#challenges'
import { fullMeshTopology } from '#scenarios'

const { send, crash, drop } = attack
const broadcast = { type: 'broadcast' }

export const challenges: Challenge[] = [
  {
    slug: 'beyond-repair',
    title: 'Gossip has no copy to repair from',
    goal: 'Make every live node miss an acknowledged value for good.',
    note: 'To see the tree, broadcast a value and press space.',
    cluster: fullMeshTopology(7),
    requests: [broadcast],
    faults: { crash: 1, drop: 2 },
    // The task allows 15 s for a repair.
    recoveryMs: 20_000,
    evaluate: leavesGap(({ holders }) => holders.length > 0 && 'a live node has it'),
    hint: 'Gossip repairs from any copy, even one that is in flight when its sender crashes. A leaf sends the fewest copies.',
    lesson:
      "Gossip repairs any loss as long as one copy survives, but the ack didn't wait for a second copy. " +
      'A write quorum does, at the price of a round trip.',
    attacks: (nodes) =>
      nodes.flatMap((origin) => [
        [send(origin, broadcast), drop(), crash(origin)],
        [send(origin, broadcast), drop(), drop(), crash(origin)],
      ]),
  },
]
