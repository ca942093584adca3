import {
  explainMissingValue,
  type Finding,
  formatList,
  formatTime,
  formatValue,
  getWritesByValue,
  holds,
  pluralize,
  type Run,
  type SetWorkload,
} from '#checks'
import type { Value } from '#trace'

/** What a node acknowledged before it crashed is known to every live node at the end; what it did not, may be gone. */
export function acknowledgedSurvive(run: Run, workload: SetWorkload): Finding {
  const { replicaState, liveNodes } = run.index
  const lost = [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
    const write = operations.find(({ reply }) => reply?.body.type === `${workload.write}_ok`)
    const missing = [...liveNodes].filter((node) => !replicaState.get(key)?.holders.has(node))
    return write === undefined || missing.length === 0 ? [] : [{ write, missing }]
  })
  const [first] = lost
  if (first === undefined) return holds
  const { write, missing } = first
  const { node, request, reply } = write
  const value = request[workload.field] as Value
  const crash = run.trace.events.find((event) => event.kind === 'crash' && event.node === node)
  const acknowledgedAt = reply?.at ?? write.invokedAt
  const crashed = crash === undefined ? '' : ` and crashed ${formatTime(crash.at - acknowledgedAt)} later`
  const others = lost.length === 1 ? '' : ` (And ${pluralize(lost.length - 1, 'other value')} likewise.)`
  return {
    kind: 'fails',
    at: crash?.at ?? acknowledgedAt,
    message: `${node} acknowledged ${formatValue(value)} at ${formatTime(acknowledgedAt)}${crashed}. An acknowledged value must outlive that; at the end, ${formatTime(run.trace.end.at)}, ${formatList(missing)} ${missing.length === 1 ? 'does' : 'do'} not know it.${others}`,
    chain: explainMissingValue(run, value, missing, write),
  }
}
