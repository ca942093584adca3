import { groupBy } from '../../common/collections.ts'
import { formatExactTime, pluralize } from '../../common/format.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import { getContentKey } from '../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'
import { memoizePerRun } from './memoize-per-run.ts'
import type { Run } from './run.ts'
import { type Step, step } from './steps.ts'

/** What a check's own steps point at, and when they end. */
export type CitedEvents = {
  ids: Set<number>
  messages: SentMessage[]
  value: Value | undefined
  until: number
}

/**
 * The most faults to list one by one. Shrinking keeps or removes a probability as a whole, so most of a longer list
 * would be incidental.
 */
const maxListed = 2

/** Steps for the lost, repeated and reordered messages that a check left out. */
export function listMessageFaults(run: Run, cited: CitedEvents): Step[] {
  const drops = run
    .events('drop')
    .filter((drop) => drop.at <= cited.until && run.messageOf(drop).deliveries.length === 0)
  return [...listLosses(run, drops, cited), ...listRepeats(run, drops, cited), ...listReordering(run, cited)]
}

function listLosses(run: Run, drops: EventOf<'drop'>[], { messages }: CitedEvents): Step[] {
  const listUncited = (cause: EventOf<'drop'>['reason']) =>
    [...new Set(drops.filter(({ reason }) => reason === cause).map((drop) => run.messageOf(drop)))].filter(
      (message) => !messages.includes(message),
    )
  const manual = listUncited('manual')
  const lost = listUncited('loss')
  if (lost.length <= maxListed) return [...manual, ...lost].map((message) => step.sent(message))
  const hasCitedLoss = messages.some(({ drops }) => drops.some(({ reason }) => reason === 'loss'))
  const text = `The network lost ${pluralize(lost.length, hasCitedLoss ? 'other message' : 'message')}`
  return [
    ...manual.map((message) => step.sent(message)),
    step.summary(
      'fault',
      lost.map(({ event }) => event),
      text,
    ),
  ]
}

/** A node receives a message twice if the network duplicates it, or if a lost response makes its sender retry. */
function listRepeats(run: Run, drops: EventOf<'drop'>[], { ids, messages, until }: CitedEvents): Step[] {
  const isUncited = ({ id, at }: EventOf<'deliver'>) => at <= until && !ids.has(id)
  const duplicates = run
    .messages()
    .flatMap(({ deliveries }) => deliveries.slice(1))
    .filter(isUncited)
  const retries = drops.flatMap((drop) => {
    const { kind, from, message, arrival } = run.triggerOf(run.messageOf(drop))
    if (kind !== 'node' || from !== drop.dest || drop.reason === 'too-large') return []
    // Periodic gossip repeats itself whether or not a response is lost.
    const [first, second] = findCopies(run, message)?.arrivals ?? []
    return first === arrival && second && isUncited(second) ? second : []
  })
  const repeats = [...new Set([...duplicates, ...retries])].sort((a, b) => a.id - b.id)
  const changedState = new Set(run.events('learn', 'forget', 'repeat').map(({ cause }) => cause))
  const isTelling = (repeat: EventOf<'deliver'>) =>
    changedState.has(repeat.id) || messages.includes(run.messageOf(repeat))
  const listed = repeats.length <= maxListed ? repeats : repeats.filter(isTelling).slice(-maxListed)
  const steps = listed.map((repeat) => {
    const message = run.messageOf(repeat)
    const isDuplicate = duplicates.includes(repeat)
    const [first = repeat] = isDuplicate ? message.deliveries : (findCopies(run, message)?.arrivals ?? [])
    const { type } = message.event.body
    const firstAt = formatExactTime(first.at)
    // A trace can't tell a retry from a new message with the same content.
    const text = isDuplicate
      ? `${repeat.dest} received a duplicated "${type}", which first arrived at ${firstAt}.`
      : `${repeat.dest} received another "${type}", with the same content as at ${firstAt}.`
    return toFault(step.event(repeat, text))
  })
  const folded = repeats.filter((repeat) => !listed.includes(repeat) && duplicates.includes(repeat))
  const noun = listed.length > 0 ? 'other message' : 'message'
  const text = `The network duplicated ${pluralize(folded.length, noun)}`
  return folded.length === 0 ? steps : [...steps, step.summary('fault', folded, text)]
}

/**
 * The arrival of a message that swapped places with another of its type, which is cited or first carried the failure's
 * value on its link. Jitter swaps too many messages to list the others.
 */
function listReordering(run: Run, { ids, messages, value, until }: CitedEvents): Step[] {
  const carriers = new Set(value === undefined ? [] : run.messages({ carrying: value }))
  const firstCarriers = [...groupBy([...carriers], getChannel).values()].map(([first]) => first)
  for (const message of [...messages.toReversed(), ...firstCarriers]) {
    const swap = listSwaps(run, message, ids).find(({ arrival }) => {
      const other = run.messageOf(arrival)
      if (arrival.at > until || ids.has(arrival.id) || messages.includes(other)) return false
      // If neither is cited, it makes no difference which of them brings the value.
      return messages.includes(message) || !carriers.has(other)
    })
    if (swap) return [describeSwap(run, message, swap)]
  }
  return []
}

/** Another message's arrival. Either its content is newer and it came first, or it's older and it came second. */
type Swap = { arrival: EventOf<'deliver'>; isNewer: boolean }

function listSwaps(run: Run, message: SentMessage, citedIds: Set<number>): Swap[] {
  const own = findCopies(run, message)
  const [ownArrival] = message.deliveries
  if (!own || !ownArrival) return []
  // A repeat of earlier content counts only if its arrival is cited, and a message that was sent later overtook it.
  const isRepeat = own.arrivals[0] !== ownArrival
  if (isRepeat && !citedIds.has(ownArrival.id)) return []
  return [...(getCopies(run).get(getChannel(message))?.values() ?? [])].flatMap((other) => {
    const [arrival] = other.arrivals
    if (!arrival || other === own || (isRepeat && other.sentId < message.event.id)) return []
    const isNewer = other.sentId > own.sentId
    const cameFirst = arrival.id < ownArrival.id
    return isNewer === cameFirst ? { arrival, isNewer } : []
  })
}

function describeSwap(run: Run, { event }: SentMessage, { arrival, isNewer }: Swap): Step {
  // The older content may have arrived only in a later message, and then the network reordered nothing.
  const wasSentLater = run.messageOf(arrival).event.id > event.id
  const repeat = isNewer === wasSentLater ? '' : 'a repeat of '
  const received = `${arrival.src}'s "${event.body.type}"`
  const ordering = isNewer ? `${received} before ${repeat}an older` : `${repeat}${received} after a newer`
  return toFault(step.event(arrival, `${arrival.dest} received ${ordering} one.`))
}

const toFault = (described: Step): Step => ({ ...described, standsFor: { kind: 'fault', count: 1 } })

const getChannel = ({ event: { src, dest, body } }: SentMessage) => `${src}>${dest} ${body.type}`

/** A message and its retries count as one, by link and type, and then by content. */
const getCopies = memoizePerRun((run) => {
  const channels = new Map<string, Map<string, { sentId: number; arrivals: EventOf<'deliver'>[] }>>()
  for (const [channel, messages] of groupBy(run.messages(), getChannel)) {
    const byContent = [...groupBy(messages, ({ event }) => getContentKey(event.body))].map(
      ([key, copies]) => {
        const arrivals = copies.flatMap(({ deliveries }) => deliveries).sort((a, b) => a.id - b.id)
        return [key, { sentId: copies[0].event.id, arrivals }] as const
      },
    )
    channels.set(channel, new Map(byContent))
  }
  return channels
})

const findCopies = (run: Run, message: SentMessage) =>
  getCopies(run).get(getChannel(message))?.get(getContentKey(message.event.body))
