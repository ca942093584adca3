import { formatTime, formatValue, pluralize } from '../../../common/format.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { step } from '../../../rules/checks/steps.ts'
import { findPayloadValues } from '../../../rules/checks/values-in-message.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { TraceIndex } from '../../../simulator/trace/trace-index.ts'

/** Detects a program that is merely slow: a `lost` value did reach a node, but only after the final reads. */
export function explainSlowPropagation(
  index: TraceIndex,
  lost: Value[],
  finalReadsAt: number,
): Violation | undefined {
  const values = new Set(lost)
  const arrived = new Set<string>()
  for (const { event, deliveries } of index.serverMessages) {
    const { src, dest, body } = event
    const [delivery] = deliveries
    if (delivery === undefined) continue
    for (const value of findPayloadValues(body, values)) {
      const holders = index.replicaState.get(value)?.holders
      if (!holders?.has(src) || holders.has(dest) || arrived.has(`${dest} ${value}`)) continue
      if (delivery.at >= finalReadsAt) {
        const missed = pluralize(lost.length, 'value')
        return fail({
          reason: 'slow-propagation',
          message: `Values were still spreading at the last reads, at ${formatTime(finalReadsAt)}, which missed ${missed}.`,
          at: finalReadsAt,
          value,
          steps: [
            step.event(
              event,
              `${src} sent ${formatValue(value)} to ${dest} too late: it arrived at ${formatTime(delivery.at)}.`,
              value,
            ),
          ],
        })
      }
      arrived.add(`${dest} ${value}`)
    }
  }
  return undefined
}
