import { type Body, harnessClientId, isClient } from '../protocol/message.ts'
import type { EventOf, TraceEvent } from './event.ts'

/** A send or delivery, and the node or client where it happened. */
export type MessageStep = { event: EventOf<'send'> | EventOf<'deliver'>; participant: string; body: Body }

/** The happens-before relation (Lamport, 1978). `neither` means that the events are concurrent. */
export type CausalOrder = 'before' | 'after' | 'neither'

/** A quiz question about the causal order of two events. */
export type OrderQuestion = {
  /** Client requests and node-to-node messages from a window of the run, sufficient to answer the question. */
  excerpt: MessageStep[]
  /** Indexes of the two events in `excerpt`. */
  a: number
  b: number
  /** Indexes of the causal chain between the events, inclusive. Undefined if they are concurrent. */
  causalPath: number[] | undefined
}

/** Limits that let an excerpt fit on a small screen. */
const maxEvents = 7
const maxNodes = 4
/** Includes events that the excerpt omits. */
const maxWindowSize = 40
const maxAttempts = 200

/**
 * Picks two events on different nodes. Ordered and concurrent pairs are equally likely if the run has both.
 * Returns undefined if the nodes exchange too few messages.
 */
export function pickOrderQuestion(events: TraceEvent[], random: () => number): OrderQuestion | undefined {
  const steps = listMessageSteps(events)
  const pick = <T>(list: readonly T[]): T | undefined => list[Math.floor(random() * list.length)]
  const isOrdered = random() < 0.5
  let fallback: OrderQuestion | undefined
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const questions = listQuestions(steps, Math.floor(random() * steps.length))
    const question = pick(questions.filter(({ causalPath }) => (causalPath !== undefined) === isOrdered))
    if (question !== undefined)
      return random() < 0.5 ? question : { ...question, a: question.b, b: question.a }
    fallback ??= pick(questions)
  }
  return fallback
}

export function getCausalOrder({ causalPath, a, b }: OrderQuestion): CausalOrder {
  if (causalPath === undefined) return 'neither'
  return a < b ? 'before' : 'after'
}

/** Lists the questions for the longest window starting at `first` that fits the display limits. */
function listQuestions(steps: (MessageStep | typeof crash)[], first: number): OrderQuestion[] {
  const end = steps.indexOf(crash, first)
  const maxWindow = steps.slice(
    first,
    Math.min(first + maxWindowSize, end === -1 ? steps.length : end),
  ) as MessageStep[]
  for (let size = maxWindow.length; size > 2; size--) {
    const window = maxWindow.slice(0, size)
    const excerpt = selectExcerpt(window)
    const nodes = new Set(excerpt.map(({ participant }) => participant))
    if (excerpt.length <= maxEvents && nodes.size <= maxNodes) return listPairs(excerpt, window)
  }
  return []
}

function listPairs(excerpt: MessageStep[], window: MessageStep[]): OrderQuestion[] {
  if (!excerpt.some(({ event }) => event.kind === 'send')) return []
  return excerpt.flatMap((first, a) =>
    excerpt.flatMap((second, b) => {
      if (b <= a || first.participant === second.participant) return []
      const path = findCausalPath(excerpt.slice(a, b + 1))?.map((index) => index + a)
      // Skip the trivial pair of a send and its delivery.
      if (path?.length === 2) return []
      // Skip pairs that look concurrent in the excerpt but are ordered through a client.
      const between = window.slice(window.indexOf(first), window.indexOf(second) + 1)
      return path === undefined && findCausalPath(between) !== undefined
        ? []
        : [{ excerpt, a, b, causalPath: path }]
    }),
  )
}

/** A crash erases a node's state and breaks causal chains, so no window may span one. */
const crash = 'crash'

function listMessageSteps(events: TraceEvent[]): (MessageStep | typeof crash)[] {
  const bodies = new Map<number, Body>()
  return events.flatMap((event): (MessageStep | typeof crash)[] => {
    if (event.kind === 'crash') return [crash]
    if (event.kind === 'send') bodies.set(event.message, event.body)
    if (
      (event.kind !== 'send' && event.kind !== 'deliver') ||
      event.src === harnessClientId ||
      event.dest === harnessClientId
    )
      return []
    const participant = event.kind === 'send' ? event.src : event.dest
    return [{ event, participant, body: bodies.get(event.message) ?? { type: '' } }]
  })
}

/** Keeps the deliveries of client requests, and node-to-node messages both sent and delivered in the window. */
function selectExcerpt(window: MessageStep[]): MessageStep[] {
  const sent = new Set<number>()
  const delivered = new Set<number>()
  for (const { event } of window) {
    if (event.kind === 'send') sent.add(event.message)
    else if (sent.has(event.message)) delivered.add(event.message)
  }
  return window.filter(({ event, participant }) => {
    if (isClient(participant) || isClient(event.dest)) return false
    return isClient(event.src) || (sent.has(event.message) && delivered.has(event.message))
  })
}

/** Finds the shortest causal chain from the first step to the last. */
function findCausalPath(between: MessageStep[]): number[] | undefined {
  const paths: (number[] | undefined)[] = [[0]]
  for (const [index, current] of between.entries()) {
    if (index === 0) continue
    const candidates = between.slice(0, index).flatMap((earlier, from) => {
      const path = paths[from]
      return path !== undefined &&
        (earlier.participant === current.participant || isSameMessage(earlier, current))
        ? [[...path, index]]
        : []
    })
    paths.push(candidates.sort((first, second) => first.length - second.length)[0])
  }
  return paths.at(-1)
}

function isSameMessage({ event: sent }: MessageStep, { event: delivered }: MessageStep): boolean {
  return sent.kind === 'send' && delivered.kind === 'deliver' && sent.message === delivered.message
}
