import { sum } from '../../../../lib/common/collections.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { containsValue, indexTrace } from '../../../../lib/simulator/trace/trace-index.ts'
import { computeMoments } from '../../../support/moments.ts'

export type RunMetrics = { latencyMs: number; messages: number }

/**
 * The mean time for a value to reach every node (infinite if one never does), and the messages between nodes since the
 * first write. A value arrives with the first message that carries it, because polling would slow real processes down.
 */
export function measureRun(trace: Trace, values: number[]): RunMetrics {
  const { sent, serverMessages } = indexTrace(trace)
  const spreads = values.map((value) => {
    const deliveries = sent
      .filter(({ event }) => containsValue(event.body, value))
      .flatMap((message) => message.deliveries)
    const arrivals = trace.plan.nodes.map((node) =>
      Math.min(...deliveries.filter(({ dest }) => dest === node).map(({ at }) => at)),
    )
    return { from: Math.min(...arrivals), to: Math.max(...arrivals) }
  })
  const firstWriteAt = Math.min(...spreads.map(({ from }) => from))
  return {
    latencyMs: sum(spreads.map(({ from, to }) => to - from)) / values.length,
    messages: serverMessages.filter(({ event }) => event.at >= firstWriteAt).length,
  }
}

/** Takes one sample per run. The values of one run share its phases, so they aren't independent. */
export function estimateMean(samples: number[]): { mean: number; standardError: number } {
  const { mean, stdDev } = computeMoments(samples)
  // `stdDev` divides by n, so n − 1 here applies Bessel's correction.
  return { mean, standardError: stdDev / Math.sqrt(samples.length - 1) }
}
