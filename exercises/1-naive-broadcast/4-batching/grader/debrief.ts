import { averageSamples, type DebriefSpec, format, meanBy, summarizeLatency, ungradedRuns } from '#checks'
import { lineTopology, planSeeds } from '#scenarios'
import { planSteadyLoad } from './scenarios.ts'

const seeds = 3

/** More than the values that arrive during the longest delay, so that the delay decides when a node flushes. */
const maxBatch = 100

/** The summary claims a trade-off only if both figures change by at least this ratio. */
const minRatio = 1.1

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const measure = async (maxDelayMs: number) => {
      const plans = planSeeds(seeds, (rng) => planSteadyLoad(rng, lineTopology(5), { maxBatch, maxDelayMs }))
      const runs = await Promise.all(plans.map(run))
      const forwards = meanBy(
        runs,
        (result) => result.forwards({ since: 0 }).length / result.replicas.stored.size,
      )
      const medians = runs.map((result) => summarizeLatency(result).medianMs)
      return { maxDelayMs, forwards, latencyMs: averageSamples(medians), medians }
    }
    const rows = await Promise.all([measure(10), measure(50), measure(250)])
    const [short, , long] = rows
    return {
      summary: describeChange(short, long),
      table: {
        columns: [
          { heading: 'max_delay_ms' },
          { heading: 'messages per value' },
          { heading: 'median time to reach every node', unit: 'ms' },
        ],
        rows: rows.map((row) => [row.maxDelayMs, row.forwards, row.latencyMs]),
      },
      ...(rows.some(({ latencyMs }) => latencyMs === null) && ungradedRuns),
      method:
        `200 values in 1 s, on a line of 5 nodes, with max_batch ${maxBatch}. Mean of ${seeds} seeds. ` +
        "Replies aren't counted.",
      limitation:
        'a dropped batch loses all of its values at once. Unless a node resends them, even a brief outage can leave a permanent gap.',
    }
  },
}

type Row = { maxDelayMs: number; forwards: number; latencyMs: number | null; medians: (number | null)[] }

/** Compares a short delay with a long one. They may not differ, because a program may flush early. */
function describeChange(short: Row, long: Row): string {
  const costBefore = format.metric(short.forwards)
  const costAfter = format.metric(long.forwards)
  const forwards =
    `Raising max_delay_ms from ${short.maxDelayMs} to ${long.maxDelayMs} ` +
    `took your messages per value from ${costBefore} to ${costAfter}`
  if (short.latencyMs === null || long.latencyMs === null) return `${forwards}.`
  const latencyBefore = format.duration(short.latencyMs)
  const latencyAfter = format.duration(long.latencyMs)
  const latencyRange = format.durationRange(long.medians.filter((ms) => ms !== null))
  const change =
    `${forwards}, and the median latency from ${latencyBefore} to ${latencyAfter} ` +
    `(${latencyRange} across runs).`
  const isTradeOff = short.forwards > minRatio * long.forwards && long.latencyMs > minRatio * short.latencyMs
  return isTradeOff ? `${change} You send fewer messages, but values arrive later.` : change
}
