import { type Body, withoutIds } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { NetworkView, ValueFlow } from '../network/network.ts'
import {
  hasDroppedValue,
  healthAt,
  type PresenceInterval,
  type PropagatedValue,
  presenceAt,
  valuesAt,
} from '../propagation/propagation.ts'
import type { RenderOptions } from '../render-options.ts'
import { formatExactTime } from '../space-time/row.ts'
import { padEnd, sanitize, truncate, wrapIndented } from '../text.ts'

/** What a node knows at a moment and from whom, what it lacks, what it had and dropped, and what it logged last. */
export function renderNodeDetails(
  { trace, index, propagation }: NetworkView,
  { value: chosen }: ValueFlow,
  { node, at, stateSummary }: { node: string; at: number; stateSummary?: string | undefined },
  pen: RenderOptions,
): string[] {
  const { width, paint, symbols } = pen
  const isStore = trace.plan.observe !== undefined && 'keys' in trace.plan.observe
  const begun = valuesAt(propagation, at)
  const known = begun.flatMap((value) => {
    const knowledge = presenceAt(value, node, at)
    return knowledge === undefined ? [] : [{ value, knowledge }]
  })
  const dropped = begun.filter((value) => hasDroppedValue(value, node, at))
  const missing = begun.filter((value) => !value.presence.has(node) || isLater(value, node, at))
  const part = (name: string, text: string) =>
    text === '' ? [] : wrapIndented(`  ${paint('strong', padEnd(name, 6))} `, text, width)
  const first = <Item extends { value: PropagatedValue }>(items: Item[]) =>
    items.toSorted((one, two) => Number(two.value === chosen) - Number(one.value === chosen))
  const asItems = (values: PropagatedValue[]) => first(values.map((value) => ({ value })))
  const state = healthAt(propagation, node, at)
  const lacks = ({ value }: { value: PropagatedValue }) =>
    value.presence.has(node) ? nameOf(value) : `${nameOf(value)} ${never}`
  const title = `${paint('title', node)}${paint('quiet', ` at ${formatExactTime(at)}`)}${state === 'up' ? '' : paint('bad', ` ${states[state]}`)}`
  const logs = part('logs', lastLog(trace.events, node, at))
  if (stateSummary !== undefined) return [title, ...part('holds', sanitize(stateSummary)), ...logs]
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
      ? askedLines(index.operations, node, at).flatMap(([name, text]) =>
          part(name, truncate(text, mostSaid * (width - 9), symbols.ellipsis)),
        )
      : []),
    ...logs,
  ]
}

/** The last request that came to a node and what it answered. */
function askedLines(operations: Operation[], node: string, at: number): [string, string][] {
  const last = operations.findLast((one) => one.node === node && (one.sent.deliveries[0]?.at ?? at + 1) <= at)
  if (last === undefined) return []
  const answered = last.sent.reply?.event
  const whole = (body: Body) => {
    const { type, ...fields } = withoutIds(body)
    return `${type} ${Object.keys(fields).length === 0 ? '' : JSON.stringify(fields)}`
  }
  const answer: [string, string][] =
    answered === undefined || answered.at > at ? [] : [['said', sanitize(whole(answered.body))]]
  return [
    ['asked', `${sanitize(whole(last.request))} (${last.client}, ${formatExactTime(last.invokedAt)})`],
    ...answer,
  ]
}

function isLater({ presence }: PropagatedValue, node: string, at: number): boolean {
  return (presence.get(node)?.[0]?.from ?? 0) > at
}

function nameOf({ value }: PropagatedValue): string {
  return sanitize(typeof value === 'string' && value.includes(' = ') ? value : JSON.stringify(value))
}

function sourceOf({ from, source }: PresenceInterval): string {
  return ` (${source === undefined ? 'by itself' : `from ${source}`}, ${formatExactTime(from)})`
}

function droppedText(value: PropagatedValue, node: string, at: number): string {
  const last = value.presence.get(node)?.findLast(({ from }) => from <= at)
  return `${nameOf(value)}, until ${formatExactTime(last?.to ?? at)}`
}

function lastLog(events: NetworkView['trace']['events'], node: string, at: number): string {
  const logged = events.findLast(
    (event): event is EventOf<'log'> => event.kind === 'log' && event.node === node && event.at <= at,
  )
  return logged === undefined ? '' : sanitize(logged.text).replaceAll('\n', ' ')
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
