import {
  findPartitions,
  findValuesInBody,
  formatTime,
  formatValue,
  getWritesByValue,
  getWrittenValues,
  lastHealTime,
  type Mistake,
  pluralize,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, type SentMessage } from '#trace'

export const lossyUnderPartition: Mistake = {
  slug: 'lossy-under-partition',
  title: 'What a partition drops is gone',
  cause:
    'Values are delivered once. A message that ran into a partition is not sent again, and nobody finds out what a node lacks.',
  fix: 'Let nodes compare now and then what they have, by a count, a digest, or numbers for each sender, and send what is missing.',
  /**
   * An acknowledged value ran into a partition, is missing at the end, and nobody sent it there a second time. After the
   * last heal nodes sent each other values alone: who sends anything else may compare, and do that wrong.
   */
  evidence(run) {
    const healedAt = lastHealTime(findPartitions(run))
    if (healedAt === undefined || run.trace.end.kind !== 'finished') return undefined
    const values = getWrittenValues(run, workload)
    const dropped = new Map<unknown, { src: string; dest: string; at: number; by: string }>()
    const resent = new Set<unknown>()
    if (run.index.serverMessages.some((sent) => comparesAfter(sent, healedAt, values))) return undefined
    for (const { event, drops } of run.index.serverMessages) {
      const { src, dest, at, body } = event
      const cut = drops.find(({ reason }) => reason === 'cut')
      if (cut === undefined && at < healedAt) continue
      for (const value of findValuesInBody(body, values)) {
        if (at >= healedAt || dropped.get(value)?.dest === dest) resent.add(value)
        else if (!dropped.has(value)) dropped.set(value, { src, dest, at, by: cut?.by ?? '' })
      }
    }
    const lost = [...getWritesByValue(run, workload)].flatMap(([key, operations]) => {
      const acknowledged = operations.some(({ reply }) => reply?.body.type === `${workload.write}_ok`)
      const known = run.index.replicaState.get(key)
      const drop = dropped.get(known?.value)
      const isEverywhere = [...run.index.liveNodes].every((node) => known?.holders.has(node))
      if (!acknowledged || isEverywhere || drop === undefined || resent.has(known?.value)) return []
      return [{ value: known?.value, drop }]
    })
    const [first] = lost
    if (first === undefined) return undefined
    const { src, dest, at, by } = first.drop
    return `${src} sent ${formatValue(first.value)} to ${dest} at ${formatTime(at)}, and the partition "${by}" dropped it. The last partition healed at ${formatTime(healedAt)}; after that nobody sent it to anybody. So it went with ${pluralize(lost.length, 'value')}.`
  },
}

function comparesAfter(
  sent: SentMessage,
  healedAt: number,
  values: ReturnType<typeof getWrittenValues>,
): boolean {
  const { at, body } = sent.event
  return at >= healedAt && isForward(sent) && findValuesInBody(body, values).size === 0
}
