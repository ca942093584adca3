import type { Run } from '#checks'
import type { Comparison, ComparisonMetric, ComparisonTrial } from '#demos'
import {
  compareWithTimeout,
  nodeCount,
  planCrash,
} from '../../5-beyond-the-track/2-phi-accrual/grader/debrief.ts'

const detectors = [
  {
    threshold: 1,
    description: 'suspects a peer after a silence of a little over twice the mean gap',
    chooseWhen: 'a false alarm is cheap, as when you only route around the peer',
    price: 'it regularly suspects healthy peers',
  },
  {
    threshold: 3,
    description: 'waits for about seven times the mean gap',
    chooseWhen: 'a false alarm wastes some work, such as a reassigned job',
    price: 'detection takes over twice as long as with φ > 1',
  },
  {
    threshold: 8,
    description: 'waits for about eighteen times the mean gap',
    chooseWhen: "a false alarm is expensive, as when it moves a replica's data",
    price: 'by far the slowest detection',
  },
].map((detector) => ({ ...detector, name: `φ > ${detector.threshold}` }))

/** Every poll in a run carries its contender's threshold. */
const measureDetector = (run: Run) =>
  compareWithTimeout([run], Number(run.plan.polls?.[0]?.rounds[0]?.[0]?.threshold))

const metrics: ComparisonMetric[] = [
  {
    id: 'detectionMs',
    heading: 'detects in',
    legend:
      "Detects in: the mean time from the crash until a survivor's φ passes the threshold, calculated from its last reading.",
    unit: 'ms',
    measure: (run) => measureDetector(run).detectionMs,
  },
  {
    id: 'falseAlarmsPerThousand',
    heading: 'false alarms per 1,000',
    legend: "False alarms: readings of a healthy peer's φ that were above the threshold.",
    unit: 'count',
    measure: (run) => 1000 * measureDetector(run).falseAlarms,
  },
]

function planWithLoss(loss: number): ComparisonTrial['plan'] {
  return (seed, contender) => {
    const thresholds = detectors
      .filter(({ name }) => name === contender.name)
      .map(({ threshold }) => threshold)
    return planCrash(loss, seed, thresholds)
  }
}

const comparison: Comparison = {
  slug: 'phi',
  title: 'Phi accrual thresholds',
  question:
    'How long should a failure detector wait before it suspects a peer? ' +
    `${nodeCount} nodes gossip heartbeats to one random peer a second, and one of them crashes.`,
  contenders: detectors.map(({ name, description, chooseWhen, price }) => ({
    name,
    program: 'solutions/5-beyond-the-track/2-phi-accrual/solution.ts',
    description,
    chooseWhen,
    price,
  })),
  trials: [
    {
      name: 'no-loss',
      title: "No message loss. The mean gap between a peer's heartbeats is about 1.6 s.",
      explanation:
        "φ grows in proportion to a peer's silence, so a higher threshold takes longer to reach. " +
        'A healthy peer is sometimes silent for twice the mean gap, ' +
        'but almost never for seven times that gap.',
      plan: planWithLoss(0),
      metrics,
    },
    {
      name: 'loss',
      title: '50% message loss.',
      explanation:
        'Loss stretches the mean gap between heartbeats, and φ measures silence against that gap. ' +
        'So each threshold waits longer, without any change to its setting.',
      plan: planWithLoss(0.5),
      metrics,
    },
  ],
}

export default comparison
