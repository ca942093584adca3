import { basename } from 'node:path'
import { groupBy } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import type { VariableEdit } from '../../../grading/report/variable-history.ts'
import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import { timerLabel } from '../../../simulator/trace/event.ts'
import type { Symbols } from '../../format/symbols.ts'
import { measureWidth, sanitize, truncate } from '../../format/text.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import { getFollowedValue, listEdits, mentionsValue } from '../../models/code/edits.ts'
import { findFiredTimer } from '../../models/code/timers.ts'
import { summarizeBody } from '../../models/playback/message-events.ts'
import { describeChange } from '../../models/report/history-rows.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'

export const toOneLine = (text: string) => sanitize(text).replaceAll('\n', ' ')

/** Why a step ran, such as "gossip from n2". */
export function describeTrigger(network: NetworkView, step: CodeStep): string {
  const event = network.trace.events[step.eventId ?? -1]
  if (event?.kind === 'start') return event.isRestart ? 'restart' : 'startup'
  const message = getHandledMessage(network, step)
  if (message) return toOneLine(`${message.body.type} from ${message.src}`)
  return step.activity === timerLabel ? 'timer' : toOneLine(step.activity)
}

/** The source pane's title, within `width` columns if possible. `hasBody` is set if it quotes the handled message. */
export function describeTitle(
  { node, network }: RunViewerState,
  view: CodeView,
  { separator }: Symbols,
  width: number,
) {
  const step = view.steps[view.index]
  if (step === undefined) return { title: node, hasBody: false }
  const parts = [node, formatExactTime(step.at)]
  const fits = (...more: string[]) => measureWidth([...parts, ...more].join(separator)) <= width
  const message = getHandledMessage(network, step)
  const quoted = message && toOneLine(`${summarizeBody(message.body)} from ${message.src}`)
  const hasBody = quoted !== undefined && fits(quoted)
  const timerLine = findFiredTimer(view.steps, step)?.line
  if (hasBody) parts.push(quoted)
  else if (timerLine && timerLine.file === view.line?.file) parts.push(`timer from line ${timerLine.line}`)
  else parts.push(describeTrigger(network, step))
  const position = `event ${view.index + 1}/${view.steps.length}`
  const location = view.line && sanitize(`${basename(view.line.file)}:${view.line.line}`)
  if (location && fits(location, position)) parts.push(location)
  if (fits(position)) parts.push(position)
  return { title: parts.join(separator), hasBody }
}

/** What the pane's title leaves out about the step on display. May be empty. A long message is cut to `rowWidth` columns. */
export function describeCodeStep(
  viewer: RunViewerState,
  view: CodeView,
  symbols: Symbols,
  { rowWidth, isBodyInTitle }: { rowWidth: number; isBodyInTitle: boolean },
): string {
  const { node, at, network } = viewer
  const step = view.steps[view.index]
  if (step === undefined) return `${node} hasn't run any code yet.`
  const message = getHandledMessage(network, step)
  const body = message && summarizeBody(message.body)
  const health = network.propagation.health.get(node)?.findLast((change) => change.at <= at)
  const isLatest = step.at < at && (view.steps[view.index + 1]?.at ?? Infinity) > at
  // The other edits appear under their lines.
  const unplaced = listEdits(view.steps)
    .filter((edit) => edit.step === step && !edit.line)
    .map(({ edit }) => describeEdit(edit, viewer, symbols))
  // A body that's only a little too long is worth its second row, because it's complete.
  const shorten = (text: string) =>
    text.length > 1.5 * rowWidth ? truncate(sanitize(text), rowWidth, symbols.ellipsis) : text
  const sentences = [
    message && !isBodyInTitle && body !== message.body.type && shorten(`Received ${body}.`),
    step.lines.length === 0 && 'None of your lines ran.',
    isLatest && `${node} has run no code since ${formatExactTime(step.at)}.`,
    health && health.state !== 'up' && `${node} is ${health.state} now.`,
    unplaced.length > 0 && !view.finding && `Changes: ${unplaced.join('; ')}.`,
  ]
  return sanitize(sentences.filter(Boolean).join(' '))
}

function getHandledMessage({ trace, index }: NetworkView, { eventId = -1 }: CodeStep) {
  const event = trace.events[eventId]
  return event?.kind === 'deliver' ? index.sent[event.message]?.event : undefined
}

/** Lists the selected value first, because a long list of members is cut short. */
export function describeEdit(edit: VariableEdit, viewer: RunViewerState, symbols: Symbols): string {
  if (edit.kind === 'value') return toOneLine(describeChange(edit, symbols))
  const value = getFollowedValue(viewer)
  const groups = groupBy(edit.members, (member) => mentionsValue(member, value))
  const members = [...(groups.get(true) ?? []), ...(groups.get(false) ?? [])]
  return toOneLine(describeChange({ ...edit, members }, symbols))
}

const namedReceivers = 3

/** One note for each distinct message. If it has more than `maxReceivers`, the note names only the first few. */
export function describeSends(
  sends: CodeStep['sends'],
  { network: { trace, index }, at }: RunViewerState,
  { summarize = summarizeBody, maxReceivers = 6 } = {},
): string[] {
  const receivers = new Map<string, string[]>()
  for (const { eventId } of sends) {
    const event = trace.events[eventId]
    if (event?.kind !== 'send') continue
    const sent = index.sent[event.message]
    const drop = sent?.deliveries.length === 0 ? sent.drops[0] : undefined
    const outcome = drop && drop.at > Math.max(at, event.at) ? ' (dropped later)' : ' (dropped)'
    const summary = summarize(event.body)
    receivers.set(summary, [...(receivers.get(summary) ?? []), event.dest + (drop ? outcome : '')])
  }
  const listReceivers = (names: string[]) =>
    names.length > maxReceivers
      ? `${names.slice(0, namedReceivers).join(', ')} and ${names.length - namedReceivers} more`
      : names.join(', ')
  return Array.from(receivers, ([summary, names]) => toOneLine(`sent ${summary} to ${listReceivers(names)}`))
}
