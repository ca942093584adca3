import {
  describeOtherValues,
  explainMissingValue,
  type Finding,
  fail,
  formatList,
  formatValue,
  getWritesByValue,
  holds,
  isAcknowledged,
  type Run,
  type SetWorkload,
  step,
} from '#checks'
import type { Value } from '#trace'

/** Requires every live node to end up with every acknowledged value. Unacknowledged values may be lost. */
export function checkDurability(run: Run, workload: SetWorkload): Finding {
  const { replicaState, liveNodes } = run.index
  const lost = [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
    const write = operations.find(isAcknowledged)
    const missing = [...liveNodes].filter((node) => !replicaState.get(key)?.holders.has(node))
    return write === undefined || missing.length === 0 ? [] : [{ write, missing }]
  })
  const [first] = lost
  if (first === undefined) return holds
  const { write, missing } = first
  const { node, request, reply } = write
  const value = request[workload.valueField] as Value
  const crash = run.trace.events
    .filter((event) => event.kind === 'crash')
    .find((event) => event.node === node)
  return fail({
    reason: 'acked-value-lost',
    message: `${node} acknowledged ${formatValue(value)}, but ${formatList(missing)} ended the run without it. An acknowledged value must survive a crash.${describeOtherValues(lost.length)}`,
    at: crash?.at ?? reply?.at,
    value,
    steps: [
      ...explainMissingValue(run, value, missing, write),
      step.replied(write),
      crash && step.fault(crash),
    ],
  })
}
