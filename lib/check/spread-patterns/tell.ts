import { withoutIds } from '../../protocol/message.ts'
import { all, aType, count, names, show, time } from '../words.ts'
import { findPattern } from './find.ts'
import type { Arrival, Overtaken } from './overtaken.ts'
import type { Pattern } from './pattern.ts'
import type { End } from './stop.ts'
import type { Row } from './waits-in-a-row.ts'

/** Says in a sentence how a value stopped, where the trace shows a rule in it. */
export function howItStopped(end: End): string[] {
  const pattern = findPattern(end)
  return pattern === undefined ? [] : [tell(end, pattern)]
}

function tell({ run, value, from, to }: End, pattern: Pattern): string {
  switch (pattern.kind) {
    case 'forgot':
      return `From ${time(pattern.at)} on ${from} itself no longer showed it.`
    case 'came-while-waiting': {
      const { request, askedAt, answeredAt } = pattern
      return `It came between ${from}'s "${request}" to ${to}, at ${time(askedAt)}, and the answer, at ${time(answeredAt)}; nothing that came in between was sent to ${to}.`
    }
    case 'same-values': {
      const { messages, values } = pattern
      const [only] = values
      const held =
        values.length === 1 ? `${show(only)} alone` : `the same ${values.length}, and not ${show(value)}`
      return `From ${time(pattern.from)} on ${all(messages, 'message')} with values that ${from} sent held ${held}.`
    }
    case 'full-lists': {
      const { messages, values, known } = pattern
      return `From ${time(pattern.from)} on ${from} knew ${known} values or more, and sent ${values} in each of ${count(messages, 'message')}; ${show(value)} was in none.`
    }
    case 'few-rounds': {
      const { times } = pattern
      const told =
        times.length > 4 ? `the last at ${time(times.at(-1) ?? 0)}` : `at ${names(times.map(time))}`
      return `${from} sent it ${times.length} times, ${told}, and never again.`
    }
    case 'counted-hops': {
      const { field, counts } = pattern
      return `After ${count(counts.length, 'hop')} it went no farther: "${field}" in its messages had gone ${names(counts.map(String), 8)}.`
    }
    case 'fell-silent': {
      const { at, type, values, answers } = pattern
      const what = values === 0 ? aType(type) : `${aType(type)} of ${values} values`
      return `${from} had sent its last message by then${answers ? ', answers aside' : ''}: ${what}, at ${time(at)}.`
    }
    case 'left-out': {
      const { messages, dests, answers, place } = pattern
      const sent = all(messages, 'message').replace(/^./, (first) => first.toUpperCase())
      const whose = run.trace.plan.topology === undefined ? 'its peers' : 'its neighbours'
      const stands = place === undefined ? '' : `, the ${place} of ${whose},`
      return `${sent} that ${from} sent${answers ? ', answers aside,' : ''} went to ${names(dests)}; ${to}${stands} got none.`
    }
    case 'passed-over': {
      const { at, type, values, newer } = pattern
      const next = `${from}'s next ${show(type)}, at ${time(at)}, held`
      return newer === undefined
        ? `${next} ${values} values that had come before, and no later one held it.`
        : `${next} ${show(newer)}, which had come later, and not ${show(value)}.`
    }
    case 'asked-in-vain': {
      const { times, question, answer } = pattern
      const often = times === 1 ? 'once; it' : `${times} times; the last time it`
      return `Later ${to} asked ${from} ${often} sent ${show(withoutIds(question))} and got ${show(withoutIds(answer))}.`
    }
  }
}

/** Says who waited for whom. */
export function tellRow({ nodes, end }: Row): string {
  const waits = nodes
    .slice(1)
    .map((node, index) => `${nodes[index]}${index === 0 ? ' waited' : ''} for ${node}`)
  const shown = end === 'circle' ? waits : waits.slice(0, mostWaits)
  const all =
    shown.join(', ') + (shown.length < waits.length ? `, and so on: ${nodes.length} nodes in a row` : '')
  switch (end) {
    case 'circle':
      return `${all}: a circle.`
    case 'silent':
      return `${all}, and ${nodes.at(-1)} never answered.`
    case 'open':
      return `${all}.`
  }
}

/** More would say the same. */
const mostWaits = 4

/** Says by which messages a removal came to a node before its element. */
export function tellOvertaken(node: string, { removed, added }: Overtaken): string {
  const by = ({ sent: { event }, delivery }: Arrival) =>
    `${aType(event.body.type)} from ${event.src} at ${time(delivery.at)}`
  return `The removal came to ${node} first, in ${by(removed)}, and the element after it, in ${by(added)}.`
}
