import { type Comparison, broadcastMetrics as metrics } from '#demos'
import {
  createRng,
  definePlans,
  nodeIds,
  type PlanSetup,
  periodicDefaults,
  randomBroadcasts,
  toShuffled,
} from '#scenarios'

const programDir = 'solutions/2-gossip-protocol/3-gossip-timer/references'
const nodes = nodeIds(25)
const valueCount = 20
/** The time between writes. It's out of step with the rounds, so that writes fall at many points of a round. */
const everyMs = 147
const latencyMs = 10
const settleMs = 2000
const downtimeMs = 200
/** The extra 10 ms keep the restarted nodes' timers out of lockstep. */
const restartEveryMs = 310
const loss = 0.3
const lastWriteAt = 50 + (valueCount - 1) * everyMs

const plan = definePlans({ ...periodicDefaults, nodes, latency: { kind: 'constant', ms: latencyMs } })

function buildPlan(seed: number, setup: PlanSetup) {
  const rng = createRng(seed, 'push-pull')
  return plan({ requests: randomBroadcasts(rng, nodes, { count: valueCount, from: 50, everyMs }), ...setup })
}

const latencyMetrics = [metrics.halfCoverageTime, metrics.medianLatency, metrics.maxLatency]

const settleSeconds = settleMs / 1000
const lossPercent = 100 * loss

const comparison: Comparison = {
  slug: 'push-pull',
  title: 'Push, pull, push-pull',
  question:
    `Every 100 ms, each of ${nodes.length} nodes contacts one random peer. ` +
    "Should it push its state, pull the peer's, or both? " +
    `Latency is ${latencyMs} ms. ` +
    `Clients broadcast ${valueCount} values, one every ${everyMs} ms.`,
  contenders: [
    {
      name: 'push',
      program: `${programDir}/push.ts`,
      description: 'sends its full state',
      chooseWhen: 'you want the fewest messages and bytes',
      price: "it's slow to reach the last few nodes",
    },
    {
      name: 'pull',
      program: `${programDir}/pull.ts`,
      description: "requests the peer's full state",
      chooseWhen: 'loss is rare, and each node must control when it receives data',
      price: 'twice as many messages as push, and loss slows it the most',
    },
    {
      name: 'push-pull',
      program: `${programDir}/push-pull.ts`,
      description: 'pushes, then receives missing values',
      chooseWhen: 'latency matters, which makes it the usual choice',
      price: 'twice as many messages as push, and the most bytes',
    },
  ],
  trials: [
    {
      name: 'fault-free',
      title: `No faults. Measured until ${settleSeconds} s after the last value.`,
      explanation:
        'Push and pull reach half of the nodes at about the same time. ' +
        'After that, most pushes go to nodes that already have the value, ' +
        'while a node that lacks it can pull it from almost any peer.',
      plan: (seed) => buildPlan(seed, { lingerMs: settleMs }),
      metrics: [metrics.messagesPerValue, metrics.bytesPerValue, ...latencyMetrics],
    },
    {
      name: 'loss',
      title: `The network drops ${lossPercent}% of messages.`,
      explanation:
        'A pull needs both its request and its reply to arrive (49%), ' +
        'and a push needs only one message (70%). ' +
        'So loss costs pull the lead that it has on a reliable network.',
      plan: (seed) => buildPlan(seed, { loss, lingerMs: 3000 }),
      metrics: latencyMetrics,
    },
    {
      name: 'restart',
      title:
        'After the last value, each node restarts in turn with empty state. ' +
        "A restarted node's own first round comes a full interval later.",
      explanation:
        'With pull, our restarted node waits for its own first round, and with push, ' +
        'it waits until a peer picks it. ' +
        'Push-pull takes whichever comes first. ' +
        'A node that pulled at startup would beat all three, and push has no such option.',
      plan(seed) {
        const victims = toShuffled(createRng(seed, 'crash'), nodes)
        const faults = victims.map((node, index) => {
          const at = lastWriteAt + 1505 + index * restartEveryMs
          return { kind: 'crash', node, at, restartAt: at + downtimeMs } as const
        })
        return buildPlan(seed, { faults, lingerMs: 2500 + nodes.length * restartEveryMs })
      },
      metrics: [metrics.lostValues, metrics.catchUpTime],
    },
  ],
}

export default comparison
