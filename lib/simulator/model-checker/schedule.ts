import type { PartitionLinks } from '../trace/event.ts'
import type { Plan } from '../trace/plan.ts'
import type { Envelope, ScheduleChoice } from './cluster-state.ts'

/** The faults that a task allows between nodes. Times are in milliseconds. */
export type NetworkModel = {
  latencyMs: number
  canDrop?: true
  canDuplicate?: true
  /** The maximum extra delay of a message or its duplicate. */
  maxExtraDelayMs?: number
  /** A partition may isolate one node for `durationMs`. `oneWay` also allows asymmetric partitions. */
  partition?: {
    durationMs: number
    oneWay?: true
    /** Set if the task limits retries across a partition. */
    countsRetries?: true
  }
}

/** The timings, in milliseconds, that make the simulator reproduce one path of the search. */
export type Schedule = {
  /** Indexed by request. */
  requestTimes: number[]
  deliveryDelays: NonNullable<Plan['deliveryDelays']>
  partitions: { from: number; to: number; links: PartitionLinks }[]
  /** The time after which no more faults occur. */
  faultFreeAt: number
}

/** Converts choices (in microseconds) to a schedule, omitting deliveries that have the default latency. */
export function buildSchedule(
  last: ScheduleChoice | undefined,
  faultFreeAt: number,
  { latencyMs }: NetworkModel,
): Schedule {
  const schedule: Schedule = {
    requestTimes: [],
    deliveryDelays: {},
    partitions: [],
    faultFreeAt: faultFreeAt / 1000,
  }
  const getOrCreateDelays = ({ message: { src, dest }, linkSeq }: Envelope) => {
    const name = `${src}>${dest}#${linkSeq}`
    schedule.deliveryDelays[name] ??= []
    return schedule.deliveryDelays[name]
  }
  for (let choice = last; choice !== undefined; choice = choice.previous) {
    switch (choice.kind) {
      case 'request':
        schedule.requestTimes[choice.request] = choice.at / 1000
        break
      case 'deliver':
        getOrCreateDelays(choice.envelope).unshift((choice.at - choice.envelope.sentAt) / 1000)
        break
      case 'drop':
        getOrCreateDelays(choice.envelope)
        break
      case 'partition':
        schedule.partitions.unshift({ from: choice.from / 1000, to: choice.to / 1000, links: choice.links })
        break
    }
  }
  for (const [message, delays] of Object.entries(schedule.deliveryDelays))
    if (delays.length === 1 && delays[0] === latencyMs) delete schedule.deliveryDelays[message]
  return schedule
}
