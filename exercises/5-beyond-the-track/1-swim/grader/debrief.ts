import { type DebriefSpec, format, measureTrafficRate, quantile, type Run, ungradedRuns } from '#checks'
import { nodeIds, times } from '#scenarios'
import { findSuspicions, maxLoad } from './checks.ts'
import { plan } from './scenarios.ts'

/** The load is measured in this interval, which ends with the first crash. */
const faultFree = { from: 500, to: 5500 }
/** The nodes take turns crashing, because one crash is too noisy a sample. */
const crashCount = 9
const downMs = 5000

export const debrief: DebriefSpec = {
  scenarios: ['stall'],
  async measure({ getGradedRuns, run }) {
    const measure = async (size: number) => summarize(await run(() => planCrashes(size)))
    const rows = await Promise.all([measure(5), measure(15), measure(30)])
    const loadTrend = describeTrend(rows.map(({ load }) => format.metric(load)))
    const detectionTimes = describeRange(rows.flatMap(({ delays }) => delays))
    const stallSummary = describeStall(getGradedRuns('stall')[0])
    return {
      summary:
        `As the cluster grew, your traffic ${loadTrend} messages/s per node. ` +
        `Noticing a crash took ${detectionTimes}. ${stallSummary}`,
      table: {
        columns: [
          { heading: 'nodes' },
          { heading: 'your messages/s' },
          { heading: 'all-to-all' },
          { heading: `first suspicion, median of ${crashCount} crashes`, unit: 'ms' },
        ],
        rows: rows.map(({ nodes, load, detectionMs }) => [
          nodes,
          load,
          nodes - 1,
          detectionMs < downMs ? detectionMs : formatDetection(detectionMs),
        ]),
      },
      ...(rows.some(({ load }) => load > maxLoad) && ungradedRuns),
      method: 'Messages are per node. All-to-all sends every peer one heartbeat per second.',
      limitation:
        'a fixed ping timeout fits only one network. On a much slower one, SWIM suspects healthy nodes.',
    }
  },
}

const describeTrend = (values: string[]) =>
  new Set(values).size === 1 ? `stayed at ${values[0]}` : `was ${format.list(values)}`
const formatDetection = (ms: number) => (ms < downMs ? format.duration(ms) : `over ${format.time(downMs)}`)
const describeRange = (delays: number[]) =>
  [...new Set([Math.min(...delays), Math.max(...delays)].map(formatDetection))].join(' to ')

function planCrashes(size: number) {
  // The extra fraction of a second spreads the crashes evenly over the ping period.
  const crashAt = (index: number) => faultFree.to + index * (downMs + Math.floor(1000 / crashCount))
  const faults = times(crashCount, (index) => {
    const at = crashAt(index)
    return { kind: 'crash', node: `n${(index % size) + 1}`, at, restartAt: at + downMs } as const
  })
  return plan({ nodes: nodeIds(size), faults, readAt: crashAt(crashCount) })
}

function summarize(run: Run) {
  const delays = run.events('crash').map(({ node, at }) => {
    const first = findSuspicions(run, node).find((entry) => entry.observer !== node && entry.at > at)
    return first ? first.at - at : downMs
  })
  const load = measureTrafficRate(run, faultFree.from, faultFree.to).messages
  return {
    nodes: run.nodes.length,
    delays,
    // A third digit would show only which replies fell just outside the interval.
    load: Number(load.toPrecision(2)),
    detectionMs: quantile(delays, 0.5) ?? downMs,
  }
}

function describeStall(run: Run): string {
  const stalled = run.events('pause')[0]?.node
  const suspicions = findSuspicions(run, stalled).filter(({ observer }) => observer !== stalled)
  const { size } = new Set(suspicions.map(({ observer }) => observer))
  return size === 0
    ? 'In one run with a 4 s stall, no peer suspected the stalled node.'
    : `In one run with a 4 s stall, ${size} of ${run.nodes.length - 1} peers suspected the stalled node, but none dropped it.`
}
