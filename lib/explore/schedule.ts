import type { Links } from '../trace/event.ts'
import type { Plan } from '../trace/plan.ts'
import type { Choice, Letter } from './cluster.ts'

/** What a network may do to messages between nodes, as far as its task promises it. Times are milliseconds. */
export type Network = {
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
  askedAt: number[]
  fates: NonNullable<Plan['fates']>
  cuts: { from: number; to: number; links: Links }[]
  /** From here on nothing goes wrong any more. */
  calmAt: number
}

/** Choices are in microseconds. What takes as long as it usually does is not told. */
export function scheduleOf(last: Choice | undefined, calmAt: number, { latencyMs }: Network): Schedule {
  const schedule: Schedule = { askedAt: [], fates: {}, cuts: [], calmAt: calmAt / 1000 }
  const delaysOf = ({ message: { src, dest }, place }: Letter) => {
    const name = `${src}>${dest}#${place}`
    schedule.fates[name] ??= []
    return schedule.fates[name]
  }
  for (let choice = last; choice !== undefined; choice = choice.before) {
    switch (choice.kind) {
      case 'asked':
        schedule.askedAt[choice.request] = choice.at / 1000
        break
      case 'arrived':
        delaysOf(choice.letter).unshift((choice.at - choice.letter.sentAt) / 1000)
        break
      case 'lost':
        delaysOf(choice.letter)
        break
      case 'cut':
        schedule.cuts.unshift({ from: choice.from / 1000, to: choice.to / 1000, links: choice.links })
        break
    }
  }
  for (const [message, delays] of Object.entries(schedule.fates))
    if (delays.length === 1 && delays[0] === latencyMs) delete schedule.fates[message]
  return schedule
}
