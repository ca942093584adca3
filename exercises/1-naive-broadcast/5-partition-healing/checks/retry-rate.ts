import {
  type Finding,
  fail,
  findPartitionOnLink,
  findPartitions,
  findValuesInBody,
  formatOccurrences,
  formatValue,
  getWrittenValues,
  holds,
  type PartitionInterval,
  type Run,
  type SetWorkload,
  step,
} from '#checks'
import { isForward, type SentMessage, type Value, valueKey, withoutIds } from '#trace'
import { findBusiestWindow } from './busiest-window.ts'

/** The forwards of one value on one blocked link. `value` is undefined for identical forwards that carry none. */
type SendGroup = { partition: PartitionInterval; value: Value | undefined; messages: SentMessage[] }

/** The one-second window in which a group exceeded its limit. */
type Burst = SendGroup & { from: number }

const secondMs = 1000

export function checkRetryRate(run: Run, workload: SetWorkload, limit: number): Finding {
  const [burst] = findRetryBursts(run, workload, limit)
  const overLimit = burst?.messages[limit]
  if (burst === undefined || overLimit === undefined) return holds
  const { partition, value, messages } = burst
  const { src, dest, body } = overLimit.event
  const payload = value === undefined ? `the same "${body.type}" message` : formatValue(value)
  return fail({
    reason: value === undefined ? 'probe-rate-exceeded' : 'retry-rate-exceeded',
    message: `${src} sent ${payload} to ${dest} ${formatOccurrences(messages.length)} in one second during the partition "${partition.name}". The limit is ${limit} per second.`,
    value,
    expected: limit,
    actual: messages.length,
    steps: [...messages.slice(0, 3), overLimit].map((sent) => step.sent(sent, value)),
  })
}

/** Finds the bursts over the limit, earliest first, counting only the forwards that match `filter`. */
export function findRetryBursts(
  run: Run,
  workload: SetWorkload,
  limit: number,
  filter: (sent: SentMessage) => boolean = () => true,
): Burst[] {
  // The model checker shifts messages by microseconds. Narrow the window to compensate.
  const windowMs = run.trace.plan.deliveryDelays === undefined ? secondMs : secondMs - 0.5
  const bursts = groupBlockedSends(run, workload, filter).flatMap((group): Burst[] => {
    const { from, messages } = findBusiestWindow(group.messages, windowMs)
    return messages.length > limit ? [{ ...group, from, messages }] : []
  })
  return bursts.sort((a, b) => a.from - b.from)
}

function groupBlockedSends(
  run: Run,
  workload: SetWorkload,
  filter: (sent: SentMessage) => boolean,
): SendGroup[] {
  const partitions = findPartitions(run)
  const values = getWrittenValues(run, workload)
  const groups = new Map<string, SendGroup>()
  const addToGroup = (sent: SentMessage, partition: PartitionInterval, value: Value | undefined) => {
    const { src, dest, body } = sent.event
    const key = `${src}>${dest} ${value === undefined ? JSON.stringify(withoutIds(body)) : valueKey(value)}`
    const group = groups.get(key)
    if (group === undefined) groups.set(key, { partition, value, messages: [sent] })
    else group.messages.push(sent)
  }
  for (const sent of run.index.serverMessages) {
    const { src, dest, at, body } = sent.event
    const partition =
      isForward(sent) && filter(sent) ? findPartitionOnLink(partitions, src, dest, at) : undefined
    if (partition === undefined) continue
    const carried = findValuesInBody(body, values)
    if (carried.size === 0) addToGroup(sent, partition, undefined)
    for (const value of carried) addToGroup(sent, partition, value)
  }
  return [...groups.values()]
}
