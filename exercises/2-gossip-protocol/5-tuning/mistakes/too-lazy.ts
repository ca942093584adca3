import { findValuesInBody, formatTime, formatValue, getWrittenValues, type Mistake, observed } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, type SentMessage, type Value, valueKey } from '#trace'
import { requiredLimits } from '../bounds.ts'
import { measureCost } from '../checks/load-cost.ts'

export const excessiveHopDelay: Mistake = {
  slug: 'too-lazy',
  title: 'Too much delay per hop',
  reasons: ['latency-too-high'],
  cause:
    'Each value travels several hops and waits for a gossip timer at each one. The average wait is at least half the gossip interval, on top of 100 ms of network latency per hop.',
  fix: 'When a client broadcasts a value, send it to all peers immediately. Count those messages in your stats. Keep the periodic gossip to recover from message loss.',
  /** In a fault-free run, the median latency is too high and nodes hold values for a long time before forwarding. */
  *evidence(run, finding) {
    const { faults, loss } = run.trace.plan
    const cost = measureCost(run, workload)
    if (cost === undefined || faults.length > 0 || loss !== undefined) return
    if (cost.medianMs < requiredLimits.medianMs) return
    const values = getWrittenValues(run, workload)
    const forwarded = new Set<string>()
    const waits: { sent: SentMessage; value: Value; waitMs: number }[] = []
    for (const sent of run.index.serverMessages) {
      const { src, at, body } = sent.event
      if (!isForward(sent)) continue
      for (const value of findValuesInBody(body, values)) {
        const key = valueKey(value)
        if (forwarded.has(`${src} ${key}`)) continue
        forwarded.add(`${src} ${key}`)
        const learnedAt = run.index.replicaState.get(key)?.learned.get(src)?.at ?? at
        waits.push({ sent, value, waitMs: Math.max(0, at - learnedAt) })
      }
    }
    const meanWaitMs = waits.reduce((sum, { waitMs }) => sum + waitMs, 0) / waits.length
    if (meanWaitMs < minMeanWaitMs) return
    for (const { sent, value, waitMs } of waits) {
      const { src } = sent.event
      const isOnPath = finding?.steps.some((hop) => hop.value === value && hop.link?.from === src) ?? true
      if (isOnPath && waitMs >= minMeanWaitMs)
        yield observed(
          [sent],
          `${src} held ${formatValue(value)} for ${formatTime(waitMs)} before forwarding it. The average wait was ${formatTime(meanWaitMs)}.`,
        )
    }
  },
}

/** Shorter waits matter less than the network latency. */
const minMeanWaitMs = 100
