import { type DebriefSpec, format, mean, type Run, ungradedRuns } from '#checks'
import { planSeeds } from '#scenarios'
import { type PhiReading, replayReference } from './checks.ts'
import { planPolls, thresholds } from './scenarios.ts'

export const nodeCount = 4
const runCount = 5
const crashedNode = 'n4'
/** False alarms are counted in this interval. Before it, φ may be 0 for lack of gaps. After it, a node crashes. */
const healthy = { from: 30_000, to: 120_000 }
/** When the run ends. This leaves time for the crashed node's last heartbeat to spread on the lossy network. */
const untilMs = 170_000

/** A longer wait always lowers false alarms, so each threshold is compared with a timeout that is equally fast. */
export const debrief: DebriefSpec = {
  async measure({ run }) {
    const measure = async (loss: number) => {
      const runs = await Promise.all(planSeeds(runCount, (_, index) => planCrash(loss, index)).map(run))
      return thresholds.map((threshold) => ({ loss, threshold, ...compareWithTimeout(runs, threshold) }))
    }
    const [reliable, lossy] = await Promise.all([measure(0), measure(0.5)])
    const retuning = describeRetuning(reliable[0], lossy[0])
    return {
      summary: `${retuning} Each row compares your φ with the fixed timeout that detects a crash equally fast.`,
      table: {
        columns: [
          { heading: 'loss', unit: 'fraction' },
          { heading: 'your rule' },
          { heading: 'detects in', unit: 'ms' },
          { heading: 'false alarms', unit: 'fraction' },
          { heading: 'equal timeout', unit: 'ms' },
          { heading: 'its false alarms', unit: 'fraction' },
        ],
        rows: [...reliable, ...lossy].map(({ loss, threshold, falseAlarms, detectionMs, timeout }) => [
          loss,
          `φ > ${threshold}`,
          detectionMs,
          falseAlarms,
          timeout?.ms ?? 'none',
          timeout?.falseAlarms ?? 'none',
        ]),
      },
      ...([...reliable, ...lossy].some(({ detectionMs }) => detectionMs === null) && ungradedRuns),
      method: `${nodeCount} nodes, mean of ${runCount} runs. A false alarm is a poll that suspects a healthy peer.`,
      limitation:
        'no threshold can tell a partitioned node from a crashed one. ' +
        'And a node that crashes before its sixth heartbeat is never suspected.',
    }
  },
}

export function planCrash(loss: number, index: number, polledThresholds = thresholds) {
  // The crashes are spread evenly over the heartbeat period.
  const at = healthy.to + Math.round((1000 * ((index % runCount) + 0.5)) / runCount)
  return {
    ...planPolls(nodeCount, untilMs, [{ kind: 'crash', node: crashedNode, at }], undefined, polledThresholds),
    loss,
  }
}

type Comparison = {
  falseAlarms: number
  /** Null if some survivor never suspects the crashed node. No timeout is then equally fast. */
  detectionMs: number | null
  timeout?: { ms: number; falseAlarms: number }
}

export function compareWithTimeout(runs: Run[], threshold: number): Comparison {
  const falseAlarms = measureFalseAlarms(runs, ({ actual }) => Number(actual) > threshold)
  const survivors = runs.flatMap(observeCrash)
  if (!survivors.every(({ msPerPhi }) => Number.isFinite(msPerPhi))) return { falseAlarms, detectionMs: null }
  const measureDetectionMs = (getWaitMs: (survivor: Survivor) => number) =>
    mean(survivors.map((survivor) => Math.max(0, survivor.lastHeardMs + getWaitMs(survivor))))
  const detectionMs = measureDetectionMs(({ msPerPhi }) => threshold * msPerPhi)
  // Bisect: a longer timeout never detects sooner.
  let low = 0
  let high = untilMs + detectionMs
  while (high - low > 1) {
    const middle = (low + high) / 2
    if (measureDetectionMs(() => middle) < detectionMs) low = middle
    else high = middle
  }
  const timeout = {
    ms: high,
    falseAlarms: measureFalseAlarms(runs, (reading) => getSilenceMs(reading) > high),
  }
  return { falseAlarms, detectionMs, timeout }
}

const getSilenceMs = ({ at, peerState }: PhiReading) => at - (peerState?.at ?? 0)

/** The share of readings before the crash that suspect a peer. */
function measureFalseAlarms(runs: Run[], suspects: (reading: PhiReading) => boolean): number {
  const readings = runs
    .flatMap((run) => replayReference(run).readings)
    .filter(({ node, peer, at }) => node !== peer && healthy.from <= at && at < healthy.to)
  return readings.filter(suspects).length / Math.max(1, readings.length)
}

/** `lastHeardMs` is relative to the crash. `msPerPhi` is the silence that raises the survivor's φ by 1. */
type Survivor = { lastHeardMs: number; msPerPhi: number }

/** φ grows linearly, so the last reading gives the time at which it crosses any threshold, even between two polls. */
function observeCrash(run: Run): Survivor[] {
  const crashedAt = run.events('crash')[0]?.at ?? 0
  return run.liveNodes.map((survivor) => {
    const last = replayReference(run).readings.findLast(
      ({ node, peer }) => node === survivor && peer === crashedNode,
    )
    if (!last?.peerState) return { lastHeardMs: 0, msPerPhi: Number.POSITIVE_INFINITY }
    return { lastHeardMs: last.peerState.at - crashedAt, msPerPhi: getSilenceMs(last) / Number(last.actual) }
  })
}

function describeRetuning(reliable?: Comparison & { threshold: number }, lossy?: Comparison): string {
  if (!reliable?.timeout || !lossy?.timeout) return 'Your φ missed some crashes.'
  const [from, to] = [reliable.timeout.ms, lossy.timeout.ms].map((ms) => format.duration(ms))
  return `φ adapts by itself. A threshold of ${reliable.threshold} acts like a timeout of ${from} without loss, and ${to} with it.`
}
