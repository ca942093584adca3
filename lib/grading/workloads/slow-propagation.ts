import { type Value, valueKey } from '../../simulator/protocol/message.ts'
import type { TraceIndex } from '../../simulator/trace/trace-index.ts'
import { formatTime, formatValue, pluralize } from '../checks/format.ts'
import { findPayloadValues } from '../checks/values/values-in-message.ts'
import type { TestFailureReason } from './workload-result.ts'

/** Tells a slow program from one that drops values: a `lost` value first reached a node only after the reads at `lastAt` (ms). */
export function explainSlowPropagation(
  facts: TraceIndex,
  lost: Value[],
  lastAt: number,
): TestFailureReason | undefined {
  const values = new Set(lost)
  const arrived = new Set<string>()
  for (const { event, deliveries } of facts.serverMessages) {
    const { src, dest, body } = event
    const at = deliveries[0]?.at
    if (at === undefined) continue
    for (const value of findPayloadValues(body, values)) {
      const holders = facts.replicaState.get(valueKey(value))?.holders
      if (!holders?.has(src) || holders.has(dest) || arrived.has(`${dest} ${value}`)) continue
      if (at >= lastAt)
        return {
          message: `Values were still spreading at the last reads, at ${formatTime(lastAt)}, which missed ${pluralize(lost.length, 'value')}.`,
          chain: [`${src} sent ${formatValue(value)} to ${dest} too late: it arrived at ${formatTime(at)}.`],
          at: lastAt,
        }
      arrived.add(`${dest} ${value}`)
    }
  }
  return undefined
}
