import { type Body, isClient } from '../protocol/message.ts'
import type { EventOf, TraceEvent } from './event.ts'

/** A message that leaves or arrives: an event of whoever sends or gets it. */
export type MessageStep = { event: EventOf<'send'> | EventOf<'deliver'>; participant: string; body: Body }

/** How an event stands to another: neither comes first where neither can have had to do with the other. */
export type CausalOrder = 'before' | 'after' | 'neither'

/** Two events in a short part of a run that holds all that decides which came first (Lamport, 1978). */
export type OrderQuestion = {
  /** What nodes heard from clients, and every message between nodes that left and arrived in this part of the run. */
  excerpt: MessageStep[]
  /** Where in it the two events are. */
  a: number
  b: number
  /** The places in it by which the earlier event leads to the later one, both included, if it does. */
  causalPath: number[] | undefined
}

/** More have no room on a small screen, neither below nor beside each other. */
const mostEvents = 7
const mostNodes = 4
/** Events in a part of a run, with those that are not shown. */
const longest = 40
/** Parts looked at: by then a run has shown what it has. */
const mostParts = 200

/**
 * Asks about two events of different nodes, chosen by dice: as often two of which one comes first as two of which
 * neither does, where the run has both. Undefined for a run in which nodes hardly talk.
 */
export function pickOrderQuestion(events: TraceEvent[], random: () => number): OrderQuestion | undefined {
  const all = happeningsOf(events)
  const pick = <T>(list: readonly T[]): T | undefined => list[Math.floor(random() * list.length)]
  const isOrdered = random() < 0.5
  let other: OrderQuestion | undefined
  for (let tried = 0; tried < mostParts; tried++) {
    const questions = questionsIn(all, Math.floor(random() * all.length))
    const question = pick(questions.filter(({ causalPath }) => (causalPath !== undefined) === isOrdered))
    if (question !== undefined)
      return random() < 0.5 ? question : { ...question, a: question.b, b: question.a }
    other ??= pick(questions)
  }
  return other
}

export function getCausalOrder({ causalPath, a, b }: OrderQuestion): CausalOrder {
  if (causalPath === undefined) return 'neither'
  return a < b ? 'before' : 'after'
}

/** All that can be asked about the longest part that begins there and is short enough. */
function questionsIn(all: (MessageStep | typeof crash)[], first: number): OrderQuestion[] {
  const end = all.indexOf(crash, first)
  const whole = all.slice(first, Math.min(first + longest, end === -1 ? all.length : end)) as MessageStep[]
  for (let size = whole.length; size > 2; size--) {
    const stretch = whole.slice(0, size)
    const part = thatMatter(stretch)
    const nodes = new Set(part.map(({ participant }) => participant))
    if (part.length <= mostEvents && nodes.size <= mostNodes) return pairsOf(part, stretch)
  }
  return []
}

function pairsOf(part: MessageStep[], stretch: MessageStep[]): OrderQuestion[] {
  if (!part.some(({ event }) => event.kind === 'send')) return []
  return part.flatMap((one, a) =>
    part.flatMap((two, b) => {
      if (b <= a || one.participant === two.participant) return []
      const way = wayThrough(part.slice(a, b + 1))?.map((index) => index + a)
      // That a message arrives after it was sent is no question.
      if (way?.length === 2) return []
      // Where a client heard of the one before it caused the other, the messages between nodes are not all.
      const between = stretch.slice(stretch.indexOf(one), stretch.indexOf(two) + 1)
      return way === undefined && wayThrough(between) !== undefined
        ? []
        : [{ excerpt: part, a, b, causalPath: way }]
    }),
  )
}

/** Stands where a node forgets all, and so nothing leads on by itself. */
const crash = 'crash'

/** What the harness itself sends (as client c0) has no part in it. */
function happeningsOf(events: TraceEvent[]): (MessageStep | typeof crash)[] {
  const bodies = new Map<number, Body>()
  return events.flatMap((event): (MessageStep | typeof crash)[] => {
    if (event.kind === 'crash') return [crash]
    if (event.kind === 'send') bodies.set(event.message, event.body)
    if ((event.kind !== 'send' && event.kind !== 'deliver') || event.src === 'c0' || event.dest === 'c0')
      return []
    const who = event.kind === 'send' ? event.src : event.dest
    return [{ event, participant: who, body: bodies.get(event.message) ?? { type: '' } }]
  })
}

/** What clients told nodes, and both ends of the messages between nodes that left and arrived meanwhile. */
function thatMatter(stretch: MessageStep[]): MessageStep[] {
  const left = new Set<number>()
  const arrived = new Set<number>()
  for (const { event } of stretch) {
    if (event.kind === 'send') left.add(event.message)
    else if (left.has(event.message)) arrived.add(event.message)
  }
  return stretch.filter(({ event, participant }) => {
    if (isClient(participant) || isClient(event.dest)) return false
    return isClient(event.src) || (left.has(event.message) && arrived.has(event.message))
  })
}

/** The shortest way from the first event to the last, along what one participant does and along messages. */
function wayThrough(between: MessageStep[]): number[] | undefined {
  const ways: (number[] | undefined)[] = [[0]]
  for (const [index, here] of between.entries()) {
    if (index === 0) continue
    const found = between.slice(0, index).flatMap((earlier, from) => {
      const way = ways[from]
      return way !== undefined && (earlier.participant === here.participant || isSameMessage(earlier, here))
        ? [[...way, index]]
        : []
    })
    ways.push(found.sort((one, two) => one.length - two.length)[0])
  }
  return ways.at(-1)
}

function isSameMessage({ event: left }: MessageStep, { event: arrived }: MessageStep): boolean {
  return left.kind === 'send' && arrived.kind === 'deliver' && left.message === arrived.message
}
