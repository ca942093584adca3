import { findValuesInBody, formatTime, getWrittenValues, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, valueKey } from '#trace'
import { requiredLimits } from '../bounds.ts'
import { formatLatency, measureCost } from '../checks/load-cost.ts'

export const excessiveHopDelay: Mistake = {
  slug: 'too-lazy',
  title: 'Too much delay per hop',
  cause:
    'Each value travels several hops and waits for a gossip timer at each one. The average wait is at least half the gossip interval, on top of 100 ms of network latency per hop.',
  fix: 'When a client broadcasts a value, send it to all peers immediately. Count those messages in your stats. Keep the periodic gossip to recover from message loss.',
  /** In a fault-free run, the median latency is too high and nodes hold values for a long time before forwarding. */
  evidence(run) {
    const { faults, loss } = run.trace.plan
    const cost = measureCost(run, workload)
    if (cost === undefined || faults.length > 0 || loss !== undefined) return undefined
    if (cost.medianMs < requiredLimits.medianMs) return undefined
    const values = getWrittenValues(run, workload)
    const forwarded = new Set<string>()
    let [waits, totalWaitMs] = [0, 0]
    for (const sent of run.index.serverMessages) {
      const { src, at, body } = sent.event
      if (!isForward(sent)) continue
      for (const value of findValuesInBody(body, values)) {
        const key = valueKey(value)
        if (forwarded.has(`${src} ${key}`)) continue
        forwarded.add(`${src} ${key}`)
        const learnedAt = run.index.replicaState.get(key)?.learned.get(src)?.at ?? at
        waits++
        totalWaitMs += Math.max(0, at - learnedAt)
      }
    }
    if (waits === 0 || totalWaitMs / waits < minMeanWaitMs) return undefined
    return `Nodes held a value for ${formatTime(totalWaitMs / waits)} on average before forwarding it, over ${pluralize(waits, 'forward')}. The median propagation time was ${formatLatency(cost.medianMs)}.`
  },
}

/** Shorter waits matter less than the network latency. */
const minMeanWaitMs = 100
