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
import { isForward, type SentMessage, type Value } from '#trace'
import { findBusiestWindow } from './busiest-window.ts'

/** The maximum forwards per second on one directed link while a partition blocks it. */
export type RetryLimits = { perValue: number; withoutValue: number }

/** The forwards of one value on one blocked link. `value` is undefined for forwards that carry none. */
type SendGroup = { partition: PartitionInterval; value: Value | undefined; messages: SentMessage[] }

/** The one-second window in which a group exceeded its limit. */
type Burst = SendGroup & { from: number; limit: number }

const secondMs = 1000

export function checkRetryRate(run: Run, workload: SetWorkload, limits: RetryLimits): Finding {
  const [burst] = findRetryBursts(run, workload, limits)
  const overLimit = burst?.messages[burst.limit]
  if (burst === undefined || overLimit === undefined) return holds
  const { partition, value, limit, messages } = burst
  const { src, dest } = overLimit.event
  const payload = value === undefined ? 'a message with no value' : formatValue(value)
  return fail({
    reason: value === undefined ? 'probe-rate-exceeded' : 'retry-rate-exceeded',
    message: `${src} sent ${payload} to ${dest} ${formatOccurrences(messages.length)} in one second during the partition "${partition.name}". The limit is ${limit} per second.`,
    value,
    expected: limit,
    actual: messages.length,
    steps: [...messages.slice(0, Math.min(3, limit)), overLimit].map((sent) => step.sent(sent, value)),
  })
}

/** Finds the bursts over the limits, earliest first, counting only the forwards that match `filter`. */
export function findRetryBursts(
  run: Run,
  workload: SetWorkload,
  limits: RetryLimits,
  filter: (sent: SentMessage) => boolean = () => true,
): Burst[] {
  // The model checker shifts messages by microseconds. Narrow the window to compensate.
  const windowMs = run.trace.plan.fates === undefined ? secondMs : secondMs - 0.5
  const bursts = groupBlockedSends(run, workload, filter).flatMap((group): Burst[] => {
    const limit = group.value === undefined ? limits.withoutValue : limits.perValue
    const { from, messages } = findBusiestWindow(group.messages, windowMs)
    return messages.length > limit ? [{ ...group, from, limit, messages }] : []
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
  const links = new Map<string, Map<Value | undefined, SendGroup>>()
  const addToGroup = (sent: SentMessage, partition: PartitionInterval, value: Value | undefined) => {
    const link = `${sent.event.src}>${sent.event.dest}`
    const byValue = links.get(link) ?? new Map<Value | undefined, SendGroup>()
    links.set(link, byValue)
    const group = byValue.get(value)
    if (group === undefined) byValue.set(value, { partition, value, messages: [sent] })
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
  return [...links.values()].flatMap((byValue) => [...byValue.values()])
}
