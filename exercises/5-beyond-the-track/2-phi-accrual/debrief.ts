import { type DebriefSpec, format, type Run } from '#checks'
import { mean, type PhiReading, replayReference } from './checks.ts'
import { planPolls, thresholds } from './scenarios.ts'

/** Readings before this time don't count, because φ is 0 until a node has enough gaps. */
const warmUpMs = 30_000
const crash = { kind: 'crash', node: 'n4', at: 150_000 } as const
/** Leaves time for φ to reach 8 on the lossy network. */
const untilMs = 300_000

type SuspicionRule = { label: string; suspects(reading: PhiReading): boolean }

const phiAbove = (threshold: number): SuspicionRule => ({
  label: `your φ > ${threshold}`,
  suspects: ({ actual }) => Number(actual) > threshold,
})

/** Applied to the heartbeats that the learner's nodes received. */
const fixedTimeout: SuspicionRule = {
  label: '5 s timeout',
  suspects: ({ at, peerState }) => at - (peerState?.at ?? 0) > 5000,
}

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const runWithLoss = (loss: number) => run(() => ({ ...planPolls(4, untilMs, [crash]), loss }))
    const [reliable, lossy] = await Promise.all([runWithLoss(0), runWithLoss(0.5)])
    const formatFalseAlarms = (rule: SuspicionRule) => format.percent(measureFalseAlarms(lossy, rule))
    return {
      summary: `At 50% loss, a 5 s timeout would have suspected healthy peers ${formatFalseAlarms(fixedTimeout)} of the time, and your φ > 3 did so ${formatFalseAlarms(phiAbove(3))} of the time. φ adapts to a worse network by waiting longer, and its threshold trades false alarms against detection time.`,
      table: {
        columns: [
          { heading: 'rule' },
          { heading: 'false alarms', unit: 'fraction' },
          { heading: 'at 50% loss', unit: 'fraction' },
          { heading: 'detects a crash in', unit: 'ms' },
          { heading: 'at 50% loss', unit: 'ms' },
        ],
        rows: [fixedTimeout, ...thresholds.map(phiAbove)].map((rule) => [
          rule.label,
          ...[reliable, lossy].map((network) => measureFalseAlarms(network, rule)),
          ...[reliable, lossy].map((network) => measureDetectionMs(network, rule)),
        ]),
      },
      limitation:
        'no threshold can tell a partitioned node from a crashed one. And a node that crashes before its sixth heartbeat is never suspected.',
    }
  },
}

const getPeerReadings = (run: Run) => replayReference(run).readings.filter(({ node, peer }) => node !== peer)

/** The share of readings before the crash that suspect a peer. */
function measureFalseAlarms(run: Run, { suspects }: SuspicionRule): number {
  const readings = getPeerReadings(run).filter(({ at }) => warmUpMs <= at && at < crash.at)
  return readings.filter(suspects).length / Math.max(1, readings.length)
}

/** The mean time until a survivor suspects the crashed node for good, or null if one never does. */
function measureDetectionMs(run: Run, { suspects }: SuspicionRule): number | null {
  const readings = getPeerReadings(run).filter(({ peer, at }) => peer === crash.node && at >= crash.at)
  const delays = run.liveNodes.map((survivor) => {
    const own = readings.filter(({ node }) => node === survivor)
    const detection = own[own.findLastIndex((reading) => !suspects(reading)) + 1]
    return (detection?.at ?? Number.POSITIVE_INFINITY) - crash.at
  })
  return delays.every(Number.isFinite) ? mean(delays) : null
}
