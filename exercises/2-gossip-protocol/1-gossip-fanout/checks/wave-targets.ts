import {
  type Finding,
  formatList,
  formatTime,
  formatType,
  formatValue,
  holds,
  type Run,
  runEndTime,
} from '#checks'
import type { SentMessage } from '#trace'
import { candidatesOf, sizeOf, type Wave, wavesOf } from './waves.ts'

/** Timers are exact; this is for a program that counts in whole milliseconds from a time that is none. */
const slackMs = 1

/**
 * Every node forwards every value once: within `withinMs` of hearing it first, to as many different peers as the
 * fanout says (to all candidates, if there are fewer), never to itself, never to the one it heard it from, and never
 * again. A run that was cut off is judged by what was sent too much.
 */
export function wavesGoOnce(run: Run, withinMs: number): Finding {
  const { waves, unheard } = wavesOf(run)
  for (const wave of waves) {
    const wrong = wrongIn(run, wave, withinMs)
    if (wrong === undefined) continue
    return {
      kind: 'fails',
      at: wrong.at,
      message: `${heardText(wave)} ${expectedText(run, wave)} ${wrong.text}`,
      chain: chainOf(run, wave),
    }
  }
  const [invented] = unheard
  if (invented === undefined) return holds
  const { src, dest, at, body } = invented.event
  return {
    kind: 'fails',
    at,
    message: `At ${formatTime(at)} ${src} sent ${dest} a "gossip" with ${formatValue(body.message)}, which it had not heard from anybody.`,
  }
}

type Wrong = { at: number; text: string }

function wrongIn(run: Run, wave: Wave, withinMs: number): Wrong | undefined {
  const { node, from, heard, sends } = wave
  const size = sizeOf(run, wave)
  const due = heard.at + withinMs
  const dests = new Map<string, number>()
  for (const [index, { event }] of sends.entries()) {
    const { dest, at } = event
    const before = dests.get(dest)
    dests.set(dest, at)
    if (dest === node) return { at, text: `At ${formatTime(at)} it sent it to itself.` }
    if (dest === from) return { at, text: `At ${formatTime(at)} it sent it back to ${from}.` }
    if (before !== undefined) {
      const when =
        before === at ? `at ${formatTime(at)}` : `at ${formatTime(before)} and at ${formatTime(at)}`
      return { at, text: `It sent it to ${dest} twice, ${when}.` }
    }
    if (index >= size) return { at, text: `It sent it to ${formatList(allOf(sends), 8)}.` }
    if (at > due + slackMs) return { at, text: `It sent it to ${dest} only at ${formatTime(at)}.` }
  }
  const isWhole = run.trace.end.kind === 'finished' && runEndTime(run) > due + slackMs
  if (sends.length === size || !isWhole) return undefined
  const sent = sends.length === 0 ? 'nobody' : `${formatList(allOf(sends))} alone`
  return { at: due, text: `It sent it to ${sent}.` }
}

function allOf(sends: Wave['sends']): string[] {
  return sends.map(({ event }) => event.dest)
}

function heardText({ node, value, from, heard }: Wave): string {
  return `At ${formatTime(heard.at)} ${node} heard ${formatValue(value)} for the first time, from ${from ?? `client ${heard.src}`}.`
}

function expectedText(run: Run, wave: Wave): string {
  const candidates = candidatesOf(run, wave)
  const { fanout, from } = wave
  if (candidates.length === 0) return 'Nobody is left to tell.'
  if (candidates.length <= fanout) {
    const besides = from === undefined ? 'itself' : `itself and ${from}`
    const all = candidates.length === 1 ? 'the only one there is' : 'all there are'
    return `With a fanout of ${fanout} it should tell ${formatList(candidates, 8)}, ${all} besides ${besides}, once.`
  }
  const others = from === undefined ? 'of the others' : `of those that are neither itself nor ${from}`
  return `With a fanout of ${fanout} it should tell ${fanout} ${others}, once${fanout === 1 ? '' : ' each'}.`
}

/** What went out, and on what occasion: to see a second wave for what it is. */
function chainOf(run: Run, wave: Wave): string[] {
  const { node, sends } = wave
  if (sends.length === 0) return [`${node} sent no "gossip" with this value in the whole run.`]
  const times = [...new Set(sends.map(({ event }) => event.at))]
  return times.slice(0, 4).map((at) => {
    const group = sends.filter(({ event }) => event.at === at)
    const again = repetitionBefore(run, wave, group[0])
    const why =
      again === undefined ? '' : `, after ${again.src} had sent it once more at ${formatTime(again.at)}`
    return `${node} sent it to ${formatList(allOf(group), 8)} at ${formatTime(at)}${why}.`
  })
}

/** The message that made a node send, if it brought the value again; a timer may have rung in between. */
function repetitionBefore({ trace, index }: Run, { heard, value }: Wave, sent: SentMessage | undefined) {
  let cause = trace.events[sent?.event.cause ?? -1]
  while (cause?.kind === 'timer') cause = trace.events[cause.cause ?? -1]
  if (cause?.kind !== 'deliver' || cause.id === heard.id) return undefined
  return index.sent[cause.message]?.event.body.message === value ? cause : undefined
}

/** Nodes say nothing to each other but `gossip`, with one value in it; answers to it are free. */
export function onlyGossip(run: Run): Finding {
  const [first] = wavesOf(run).foreign
  if (first === undefined) return holds
  const { src, dest, at, body } = first.event
  const wrong =
    body.type === 'gossip'
      ? `without a value as its "message": ${formatValue(body)}`
      : `: ${formatValue(body)}`
  return {
    kind: 'fails',
    at,
    message: `At ${formatTime(at)} ${src} sent ${dest} ${formatType(body.type)}${body.type === 'gossip' ? ' ' : ''}${wrong}. Nodes tell each other values by {"type":"gossip","message":…} and by nothing else.`,
  }
}
