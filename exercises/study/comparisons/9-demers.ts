import { type Comparison, type ComparisonTrial, createRumorMetrics } from '#demos'
import { nodeIds } from '#scenarios'

const programDir = 'solutions/2-gossip-protocol/3-gossip-timer/references'
const nodes = nodeIds(1000)
const cycleMs = 100
/** The cycle limit for push. A run ends when the rumor dies out, long before this. */
const maxPushCycles = 1000
/** The cycle limit for pull. Nodes that pull never stop polling, and the polls dominate the cost of a run. */
const maxPullCycles = 30

const pull = {
  name: 'pull, feedback, counter',
  program: `${programDir}/rumor-pull-counter.ts`,
  description: 'polls a peer, and stops after k cycles in which no poller needed the rumor',
  chooseWhen: 'updates are frequent, so most polls find one',
  price: 'the polls continue when there is nothing new',
  explanation:
    'Pull misses fewer nodes than that rule predicts, ' +
    'because a node that lacks the rumor asks for it in every cycle.',
}

function createTrial(k: number): ComparisonTrial {
  return {
    name: `k${k}`,
    title: `k = ${k}`,
    plan: (_seed, contender) => ({
      nodes,
      // All messages of a cycle arrive before the next one starts, as in the paper's synchronous model.
      latency: { kind: 'constant', ms: 10 },
      startSpreadMs: 0,
      faults: [],
      operations: [{ at: cycleMs / 2, client: 'c1', node: 'n1', body: { type: 'start', k } }],
      until: cycleMs * (1 + (contender === pull ? maxPullCycles : maxPushCycles)),
      contract: {},
      caps: { messages: 100_000 },
    }),
    metrics: createRumorMetrics(nodes.length, cycleMs),
  }
}

const comparison: Comparison = {
  slug: 'demers',
  title: 'Rumor mongering, as in Demers et al. (1987)',
  question:
    'One of 1,000 nodes starts a rumor. ' +
    'As in the paper, the nodes run in lockstep. ' +
    `In each ${cycleMs} ms cycle, the nodes that know it spread it to random peers, until they lose interest. ` +
    'How many nodes never hear it, and do our programs match the paper?',
  contenders: [
    {
      name: 'push, feedback, counter',
      program: `${programDir}/rumor-push-counter.ts`,
      description: 'stops after k peers in a row reply that they already had the rumor',
      chooseWhen: 'updates are rare, and must spread quickly',
      price: 'feedback for each send, and more residue than pull',
      explanation:
        'With push, a node stays uninformed only if every send misses it, ' +
        'so the residue is about exp(-traffic).',
    },
    {
      name: 'push, blind, coin',
      program: `${programDir}/rumor-push-coin.ts`,
      description: 'gets no replies, and stops with probability 1/k after each send',
      chooseWhen: 'simplicity matters more than delay',
      price: 'a longer delay than a counter that sends as much',
      explanation:
        'The same rule holds with a coin. ' +
        'The rumor spreads more slowly, because nodes can lose interest while most peers still need it.',
    },
    pull,
  ],
  conclusion:
    'The paper concluded that rumor mongering spreads an update cheaply, but can miss some nodes, ' +
    'so anti-entropy should back it up.',
  trials: [1, 2].map(createTrial),
  paper: {
    runs: 8,
    // Tables 1 to 3 of A. Demers et al., "Epidemic algorithms for replicated database maintenance", as reprinted in
    // Xerox PARC report CSL-89-1, p. 10. The columns are s, m, t_ave and t_last.
    values: [
      [
        ['0.18', '1.7', '11.0', '16.8'],
        ['0.037', '3.3', '12.1', '16.9'],
      ],
      [
        ['0.96', '0.04', '19', '38'],
        ['0.20', '1.6', '17', '33'],
      ],
      [
        ['0.031', '2.7', '9.97', '17.6'],
        ['0.00058', '4.5', '10.07', '15.4'],
      ],
    ],
    notes: [
      'Residue: the fraction of nodes that never got the rumor. ' +
        'Traffic: rumors sent per node, without polls and feedback. ' +
        't_ave and t_last: the mean and the last cycle in which a node first got the rumor.',
      "Where our t_ave for push differs from the paper's, we don't know why.",
      'With a coin and k = 1, the rumor follows a single chain of nodes. ' +
        'Its length varies widely, so those intervals are rough.',
      'The network has no faults. ' +
        `To save time, runs with pull stop after ${maxPullCycles} cycles. ` +
        "We repeat 6 of the 13 rows in the paper's Tables 1 to 3: k = 1 and 2 of each.",
    ],
  },
}

export default comparison
