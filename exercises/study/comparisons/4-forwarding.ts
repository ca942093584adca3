import { type Comparison, type Contender, broadcastMetrics as metrics } from '#demos'
import {
  createRng,
  definePlans,
  nodeIds,
  type PlanSetup,
  periodicContract,
  periodicDefaults,
  randomBroadcasts,
  sendToAll,
} from '#scenarios'

const forwardOnce = 'solutions/2-gossip-protocol/1-gossip-fanout/solution.ts'
const periodic = 'solutions/2-gossip-protocol/5-tuning/references/periodic.ts'
const nodes = nodeIds(25)
const valueCount = 60
const everyMs = 40
const lingerMs = 2000
const loss = 0.2
const fanouts: { [contender: string]: number } = { 'once to 2': 2, 'once to 5': 5 }

const plan = definePlans({
  ...periodicDefaults,
  nodes,
  contract: { ...periodicContract, configure: { fanout: 'integer' } },
  latency: { kind: 'constant', ms: 10 },
  until: 50 + valueCount * everyMs + lingerMs,
})

function buildPlan(seed: number, contender: Contender, setup: PlanSetup = {}) {
  const rng = createRng(seed, 'forwarding')
  const fanout = fanouts[contender.name]
  const configure = fanout === undefined ? [] : sendToAll(0, nodes, { type: 'configure', fanout })
  const writes = randomBroadcasts(rng, nodes, { count: valueCount, from: 50, everyMs })
  return plan({ requests: [...configure, ...writes], ...setup })
}

const trialMetrics = [
  metrics.messagesPerValue,
  metrics.bytesPerValue,
  metrics.lostValues,
  metrics.missingCopies,
  metrics.medianLatency,
]

const comparison: Comparison = {
  slug: 'forwarding',
  title: 'Forward once, forward forever',
  question:
    'Is it enough to forward a value once? ' +
    `Each of ${nodes.length} nodes forwards values to random peers, with 10 ms of latency. ` +
    `Clients broadcast ${valueCount} values, one every ${everyMs} ms.`,
  contenders: [
    {
      name: 'once to 2',
      program: forwardOnce,
      description: 'forwards each new value to two random peers',
      chooseWhen: 'reaching most nodes is enough, or something else repairs the rest',
      price: 'nearly every value misses some nodes',
    },
    {
      name: 'once to 5',
      program: forwardOnce,
      description: 'forwards each new value to five random peers',
      chooseWhen: 'values must arrive quickly, and an occasional miss is acceptable',
      price: 'five messages per node for each value, and still no guarantee',
    },
    {
      name: 'forever',
      program: periodic,
      description: 'sends all its values to two random peers every 100 ms',
      chooseWhen: 'every node must get every value',
      price: 'a delay of several rounds, and traffic that never stops',
    },
  ],
  trials: [
    {
      name: 'fault-free',
      title: `No message loss. Measured until ${lingerMs / 1000} s after the last value.`,
      explanation:
        'If nodes forward a value once, a node that none of them picks never gets it. ' +
        'A message of "forever" carries every value, so at this load it sends the fewest messages, but the most bytes.',
      plan: (seed, contender) => buildPlan(seed, contender),
      metrics: trialMetrics,
    },
    {
      name: 'loss',
      title: `The network drops ${100 * loss}% of messages.`,
      explanation:
        'Losing a fifth of the messages is like lowering the fanout by a fifth, ' +
        'so forwarding once misses more nodes. ' +
        'If the rounds never stop, a lost message only adds delay.',
      plan: (seed, contender) => buildPlan(seed, contender, { loss }),
      metrics: trialMetrics,
    },
  ],
}

export default comparison
