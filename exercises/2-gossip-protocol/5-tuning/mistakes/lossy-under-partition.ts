import {
  findPartitions,
  findValuesInBody,
  formatTime,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  isAcknowledged,
  lastHealTime,
  type Mistake,
  pluralize,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, type SentMessage, type Value } from '#trace'

export const lossyUnderPartition: Mistake = {
  slug: 'lossy-under-partition',
  title: 'No repair after a partition',
  cause:
    'The node sends each value just once. If a partition drops the message, the node neither retries nor checks what its peers are missing.',
  fix: 'Add anti-entropy: periodically compare state using a count, a digest or per-sender sequence numbers, and send the missing values.',
  /**
   * A partition dropped an acknowledged value, which was never resent and is still missing. A message without values
   * after the heal suggests buggy anti-entropy instead, so it rules out this diagnosis.
   */
  evidence(run) {
    const healedAt = lastHealTime(findPartitions(run))
    if (healedAt === undefined || run.trace.end.kind !== 'finished') return undefined
    const values = getWrittenValues(run, workload)
    const dropped = new Map<unknown, { src: string; dest: string; at: number; partition: string }>()
    const resent = new Set<unknown>()
    if (run.index.serverMessages.some((sent) => isControlMessageAfter(sent, healedAt, values)))
      return undefined
    for (const { event, drops } of run.index.serverMessages) {
      const { src, dest, at, body } = event
      const partitionDrop = drops.find(({ reason }) => reason === 'cut')
      if (partitionDrop === undefined && at < healedAt) continue
      for (const value of findValuesInBody(body, values)) {
        if (at >= healedAt || dropped.get(value)?.dest === dest) resent.add(value)
        else if (!dropped.has(value))
          dropped.set(value, { src, dest, at, partition: partitionDrop?.by ?? '' })
      }
    }
    const lost = [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
      const acknowledged = operations.some(isAcknowledged)
      const replicas = run.index.replicaState.get(key)
      const drop = dropped.get(replicas?.value)
      const isEverywhere = [...run.index.liveNodes].every((node) => replicas?.holders.has(node))
      if (!acknowledged || isEverywhere || drop === undefined || resent.has(replicas?.value)) return []
      return [{ value: replicas?.value, drop }]
    })
    const [first] = lost
    if (first === undefined) return undefined
    const { src, dest, at, partition } = first.drop
    return `${src} sent ${formatValue(first.value)} to ${dest} at ${formatTime(at)}, and the partition "${partition}" dropped it. No node resent it after the last heal at ${formatTime(healedAt)}. This affected ${pluralize(lost.length, 'value')}.`
  },
}

function isControlMessageAfter(sent: SentMessage, healedAt: number, values: ReadonlySet<Value>): boolean {
  const { at, body } = sent.event
  return at >= healedAt && isForward(sent) && findValuesInBody(body, values).size === 0
}
