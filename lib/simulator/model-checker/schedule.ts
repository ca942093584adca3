import type { PartitionLinks } from '../trace/event.ts'
import type { Plan } from '../trace/plan.ts'
import type { Envelope, ScheduleChoice } from './cluster-state.ts'

/** What a network may do to messages between nodes, as far as its task promises it. Times are milliseconds. */
export type NetworkModel = {
  /** How long a message takes that nothing is done to. */
  latencyMs: number
  /** Single messages may vanish, or come twice. */
  loses?: true
  doubles?: true
  /** A message, or its copy, may come so much later. */
  lateMs?: number
  /** A node may be cut off from all others for so long; `oneWay` says that it may still hear them, or they it. */
  cut?: {
    ms: number
    oneWay?: true
    /** The task limits how much is sent into a cut. */
    countsTries?: true
  }
}

/**
 * What the simulator needs to know to have everything reach every node in a certain order: when clients ask, what
 * becomes of which message, and who is cut off. Times are milliseconds.
 */
export type Schedule = {
  /** By request. */
  requestTimes: number[]
  deliveryDelays: NonNullable<Plan['fates']>
  partitions: { from: number; to: number; links: PartitionLinks }[]
  /** From here on nothing goes wrong any more. */
  faultFreeAt: number
}

/** Choices are in microseconds. What takes as long as it usually does is not told. */
export function buildSchedule(
  last: ScheduleChoice | undefined,
  calmAt: number,
  { latencyMs }: NetworkModel,
): Schedule {
  const schedule: Schedule = {
    requestTimes: [],
    deliveryDelays: {},
    partitions: [],
    faultFreeAt: calmAt / 1000,
  }
  const delaysOf = ({ message: { src, dest }, linkSeq }: Envelope) => {
    const name = `${src}>${dest}#${linkSeq}`
    schedule.deliveryDelays[name] ??= []
    return schedule.deliveryDelays[name]
  }
  for (let choice = last; choice !== undefined; choice = choice.previous) {
    switch (choice.kind) {
      case 'asked':
        schedule.requestTimes[choice.request] = choice.at / 1000
        break
      case 'arrived':
        delaysOf(choice.envelope).unshift((choice.at - choice.envelope.sentAt) / 1000)
        break
      case 'lost':
        delaysOf(choice.envelope)
        break
      case 'cut':
        schedule.partitions.unshift({ from: choice.from / 1000, to: choice.to / 1000, links: choice.links })
        break
    }
  }
  for (const [message, delays] of Object.entries(schedule.deliveryDelays))
    if (delays.length === 1 && delays[0] === latencyMs) delete schedule.deliveryDelays[message]
  return schedule
}
