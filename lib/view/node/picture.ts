import { type Body, withoutIds } from '../../protocol/message.ts'
import type { EventOf } from '../../trace/event.ts'
import type { Operation } from '../../trace/facts.ts'
import type { Network, Spread } from '../network/network.ts'
import type { Pen } from '../pen.ts'
import {
  hasForgotten,
  type Knowledge,
  knowledgeAt,
  type PropagatedValue,
  stateAt,
  valuesAt,
} from '../propagation/propagation.ts'
import { exactTime } from '../space-time/row.ts'
import { clean, clip, hang, padEnd } from '../text.ts'

/** What a node knows at a moment and from whom, what it lacks, what it had and dropped, and what it logged last. */
export function nodeLines(
  { trace, facts, propagation }: Network,
  { value: chosen }: Spread,
  { node, at, holds }: { node: string; at: number; holds?: string | undefined },
  pen: Pen,
): string[] {
  const { width, paint, symbols } = pen
  const isStore = trace.plan.observe !== undefined && 'keys' in trace.plan.observe
  const begun = valuesAt(propagation, at)
  const known = begun.flatMap((value) => {
    const knowledge = knowledgeAt(value, node, at)
    return knowledge === undefined ? [] : [{ value, knowledge }]
  })
  const dropped = begun.filter((value) => hasForgotten(value, node, at))
  const missing = begun.filter((value) => !value.knowledge.has(node) || isLater(value, node, at))
  const part = (name: string, text: string) =>
    text === '' ? [] : hang(`  ${paint('strong', padEnd(name, 6))} `, text, width)
  const first = <Item extends { value: PropagatedValue }>(items: Item[]) =>
    items.toSorted((one, two) => Number(two.value === chosen) - Number(one.value === chosen))
  const asItems = (values: PropagatedValue[]) => first(values.map((value) => ({ value })))
  const state = stateAt(propagation, node, at)
  const lacks = ({ value }: { value: PropagatedValue }) =>
    value.knowledge.has(node) ? nameOf(value) : `${nameOf(value)} ${never}`
  const title = `${paint('title', node)}${paint('quiet', ` at ${exactTime(at)}`)}${state === 'up' ? '' : paint('bad', ` ${states[state]}`)}`
  const logs = part('logs', lastLog(trace.events, node, at))
  if (holds !== undefined) return [title, ...part('holds', clean(holds)), ...logs]
  return [
    title,
    // What nobody writes, or no observer asks for, cannot be missing.
    ...(propagation.values.length === 0
      ? []
      : part(
          isStore ? 'holds' : 'knows',
          known.length === 0
            ? nothing
            : shortened(first(known).map(({ value, knowledge }) => nameOf(value) + sourceOf(knowledge))),
        )),
    ...(isStore ? [] : part('lacks', paint('bad', shortened(asItems(missing).map(lacks))))),
    ...part('had', shortened(asItems(dropped).map(({ value }) => droppedText(value, node, at)))),
    ...(isStore || chosen === undefined
      ? askedLines(facts.operations, node, at).flatMap(([name, text]) =>
          part(name, clip(text, mostSaid * (width - 9), symbols.ellipsis)),
        )
      : []),
    ...logs,
  ]
}

/** The last request that came to a node and what it answered. */
function askedLines(operations: Operation[], node: string, at: number): [string, string][] {
  const last = operations.findLast((one) => one.node === node && (one.sent.deliveries[0]?.at ?? at + 1) <= at)
  if (last === undefined) return []
  const answered = last.sent.answer?.event
  const whole = (body: Body) => {
    const { type, ...fields } = withoutIds(body)
    return `${type} ${Object.keys(fields).length === 0 ? '' : JSON.stringify(fields)}`
  }
  const answer: [string, string][] =
    answered === undefined || answered.at > at ? [] : [['said', clean(whole(answered.body))]]
  return [
    ['asked', `${clean(whole(last.request))} (${last.client}, ${exactTime(last.invokedAt)})`],
    ...answer,
  ]
}

function isLater({ knowledge }: PropagatedValue, node: string, at: number): boolean {
  return (knowledge.get(node)?.[0]?.from ?? 0) > at
}

function nameOf({ value }: PropagatedValue): string {
  return clean(typeof value === 'string' && value.includes(' = ') ? value : JSON.stringify(value))
}

function sourceOf({ from, source }: Knowledge): string {
  return ` (${source === undefined ? 'by itself' : `from ${source}`}, ${exactTime(from)})`
}

function droppedText(value: PropagatedValue, node: string, at: number): string {
  const last = value.knowledge.get(node)?.findLast(({ from }) => from <= at)
  return `${nameOf(value)}, until ${exactTime(last?.to ?? at)}`
}

function lastLog(events: Network['trace']['events'], node: string, at: number): string {
  const logged = events.findLast(
    (event): event is EventOf<'log'> => event.kind === 'log' && event.node === node && event.at <= at,
  )
  return logged === undefined ? '' : clean(logged.text).replaceAll('\n', ' ')
}

function shortened(texts: string[]): string {
  const shown = texts.slice(0, mostNamed).join(', ')
  return texts.length <= mostNamed ? shown : `${shown} and ${texts.length - mostNamed} more`
}

const mostNamed = 4
/** Lines of a message: nothing else would have room beside a long one. */
const mostSaid = 3
const states = { down: 'is down', paused: 'stands still' }
const nothing = 'nothing'
const never = '(never learns it)'
