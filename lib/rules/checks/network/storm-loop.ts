import { formatType, formatValue } from '../../../common/format.ts'
import { isClient, withoutIds } from '../../../simulator/protocol/message.ts'
import { getContentKey } from '../../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds, type Violation } from '../finding.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'
import { findRepeats, isStorm } from './storms.ts'

/** Tracing a message to its origin takes time, and a loop usually closes within a storm's first few repeats. */
const maxTracedRepeats = 1000

/** Fails if a storm kept the run from finishing. Slower loops are left to the task's traffic rules. */
export function checkNoStorm(run: Run): Finding {
  return (run.trace.end.kind === 'capped' && explainStorm(run)) || holds
}

/** Follows one message of a storm around its loop, once. Undefined without a storm, and in real time, where causes are guesses. */
export function explainStorm(run: Run): Violation | undefined {
  if (run.trace.messageLoop !== undefined || !isStorm(run)) return undefined
  const { chain, loop } = findLoop(run)
  const { event: repeat } = chain.at(-1) as SentMessage
  const { src, dest, body } = repeat
  const request = run.requests().find(({ sent }) => sent === chain[0])
  const carriers = [...chain.slice(0, 1), ...loop, ...chain.slice(-1)]
  const value = [...run.replicas.stored].find((stored) =>
    carriers.every(({ event }) => run.replicas.isCarriedBy(event.body, stored)),
  )
  const subject = value === undefined ? `${formatType(body.type)} message` : `value ${formatValue(value)}`
  const nodes = run.nodes.filter((node) => loop.some(({ event }) => event.src === node))
  let motion = 'keeps being forwarded'
  if (nodes.length === 2) motion = `keeps bouncing between ${nodes.join(' and ')}`
  if (nodes.length > 2) motion = `keeps going around a loop of ${nodes.length} nodes`
  const hops = chain.slice(0, -1).filter(({ event }) => !isClient(event.src))
  const { arrival } = run.triggerOf(repeat)
  const wasKnown = value !== undefined && arrival && run.replicas.has(src, value, arrival)
  const text = wasKnown
    ? `${src} already had ${formatValue(value)}, but sent it to ${dest} again.`
    : `That made ${src} send ${dest} the same message again.`
  return fail({
    reason: 'message-storm',
    message: `Message storm: ${subject} ${motion}.`,
    value,
    steps: [
      request && step.requested(request),
      ...hops.map((sent) => step.sent(sent)),
      step.cause(step.event(repeat, text)),
    ],
  })
}

/**
 * In `chain`, each message triggers the next, and the last is a repeat. `loop` leads from its first copy back to its sender.
 * It's empty if the run was stopped before a loop closed, as it may be when every node forwards to many others.
 */
function findLoop(run: Run): { chain: SentMessage[]; loop: SentMessage[] } {
  const { repeats } = findRepeats(run)
  for (const repeat of repeats.slice(0, maxTracedRepeats)) {
    const chain = traceToOrigin(run, repeat)
    const positions = new Map<string, number>()
    for (const [position, { event }] of chain.entries()) {
      const key = `${event.src} ${event.dest} ${getContentKey(withoutIds(event.body))}`
      const first = positions.get(key)
      if (first !== undefined)
        return { chain: chain.slice(0, position + 1), loop: chain.slice(first, position) }
      positions.set(key, position)
    }
  }
  return { chain: traceToOrigin(run, repeats[0]), loop: [] }
}

function traceToOrigin(run: Run, last: SentMessage | undefined): SentMessage[] {
  const chain: SentMessage[] = []
  for (let sent = last; sent; sent = run.triggerOf(sent).message) {
    chain.push(sent)
    if (isClient(sent.event.src)) break
  }
  return chain.reverse()
}
