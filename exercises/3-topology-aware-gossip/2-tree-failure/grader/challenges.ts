import { attack, type Challenge, leavesGap, listPairs } from '#challenges'
import { fullMeshTopology } from '#scenarios'

const { send, wait, crash, drop } = attack
const broadcast = { type: 'broadcast' }

export const challenges: Challenge[] = [
  {
    slug: 'lost-twice',
    title: 'The fallback gives up',
    goal: 'Make a node miss a value for good, although no node crashes.',
    note: 'To see the tree, broadcast a value and press space.',
    cluster: fullMeshTopology(5),
    requests: [broadcast],
    faults: { drop: 3 },
    evaluate: leavesGap(() => undefined),
    hint: "Drop a leaf's copy, and watch what the program sends that leaf next.",
    lesson:
      'This fallback is built for crashed nodes, and it gives up after a fixed number of messages. ' +
      'Task 3.3 adds gossip, which never stops trying.',
    attacks: (nodes) =>
      listPairs(nodes).map(([origin, victim]) => [
        send(origin, broadcast),
        drop(victim),
        drop(victim),
        drop(victim),
      ]),
  },
  {
    slug: 'premature-ack',
    title: 'An ack comes too early',
    program: 'mistakes/premature-ack.ts',
    goal: "Make a live node miss a value for good, while the value's origin stays up.",
    note: 'To see the tree, broadcast a value and press space.',
    cluster: fullMeshTopology(5),
    requests: [broadcast],
    faults: { crash: 2 },
    evaluate: leavesGap(
      ({ write, holders }) => !holders.includes(write.node) && `its origin, ${write.node}, must stay up`,
    ),
    hint:
      'The path from n3 to n4 has two relays. ' +
      'A relay that times out sends the value directly, 500 ms later. ' +
      'Does any other node know that it has to?',
    lesson:
      'A relay acked before the nodes behind it had the value, so the origin stopped waiting, and the fallback died with the relay.',
    attacks: () => [[crash('n2'), wait(1000), send('n3', broadcast), wait(300), crash('n1')]],
    fixes: [
      {
        advice:
          "Use end-to-end acks: every node sends its broadcast_ack to the value's origin, " +
          'instead of to its neighbor. ' +
          "After 500 ms, the origin sends the value directly to each node that hasn't acked.",
        program: 'repairs/premature-ack.ts',
      },
    ],
  },
]
