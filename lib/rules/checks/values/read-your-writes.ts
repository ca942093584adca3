import { formatTime, formatValue } from '../../../common/format.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { findWrites } from './set-workload.ts'

/** Fails if a node acknowledges a value before its reads include it. */
export function checkReadYourWrites(run: Run, workload: SetWorkload): Finding {
  for (const [value, writes] of findWrites(run, workload)) {
    for (const write of writes) {
      const { node, reply } = write
      const learned = run.replicas.learned(value).get(node)
      // `checkNoLostValues` reports values that are never stored.
      if (learned === undefined || reply?.body.type !== `${workload.writeType}_ok`) continue
      if (learned.at <= reply.at) continue
      const delay = formatTime(learned.at - reply.at)
      return fail({
        reason: 'ack-before-store',
        message:
          `${node} acknowledged ${formatValue(value)}, ` +
          `but its "${workload.readType}" didn't include it for another ${delay}. ` +
          "A value must be readable once it's acknowledged.",
        at: reply.at,
        value,
        steps: [
          step.requested(write, value),
          step.cause(step.replied(write, value)),
          step.stateChanged(learned),
        ],
      })
    }
  }
  return holds
}
