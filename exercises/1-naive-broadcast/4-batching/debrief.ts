import { type DebriefSpec, format } from '#checks'
import { measureBroadcast } from '#demos'
import { lineTopology } from '#scenarios'
import { type BatchLimits, defaultLimits } from './checks.ts'
import { planSteadyLoad } from './scenarios.ts'

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const measure = async (limits: BatchLimits) => {
      const result = await run((rng) => planSteadyLoad(rng, lineTopology(5), limits))
      const forwards = result.forwards().length / result.replicas.stored.size
      return { ...limits, forwards, latencyMs: measureBroadcast(result).medianMs }
    }
    const rows = await Promise.all([
      measure({ maxBatch: 1, maxDelayMs: 10 }),
      measure(defaultLimits),
      measure({ maxBatch: 50, maxDelayMs: 250 }),
    ])
    const [small, , large] = rows
    const latency =
      small.latencyMs === null || large.latencyMs === null
        ? ''
        : `, and the median time to reach every node from ${format.duration(small.latencyMs)} to ${format.duration(large.latencyMs)}`
    return {
      summary: `On a line of 5 at 200 values/s, raising the limits took your forwards per value from ${format.metric(small.forwards)} to ${format.metric(large.forwards)}${latency}. Batching buys fewer messages with latency, because a value can wait at every hop.`,
      table: {
        columns: [
          { heading: 'max_batch' },
          { heading: 'max_delay_ms' },
          { heading: 'forwards/value' },
          { heading: 'median latency', unit: 'ms' },
        ],
        rows: rows.map((row) => [row.maxBatch, row.maxDelayMs, row.forwards, row.latencyMs]),
      },
      limitation:
        'a dropped batch loses all of its values at once. Unless a node resends them, even a brief outage leaves a permanent gap.',
    }
  },
}
