import { basename } from 'node:path'
import { formatExactTime } from '../../../common/format.ts'
import type { CodeLine, CodeStep } from '../../../runtime/program/code-recording.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { measureWidth, pluralize, sanitize, wrapPlain } from '../../format/text.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { type CodeView, getTriggerEvent } from '../../models/code/code-view.ts'
import { summarizeBody } from '../../models/playback/message-events.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'

/** The screen rows of one source line and its notes. `distance` counts lines to the nearest one that ran. */
type SourceBlock = { rows: string[]; distance: number; isCursor?: boolean }

/** Tried in order, until the source fits. */
const contextSizes = [Infinity, 12, 8, 6, 4, 3, 2, 1, 0]

/** What triggered the step on display. */
export function describeCodeStep(viewer: RunViewerState, view: CodeView): string {
  const { node, at, network } = viewer
  const step = view.steps[view.index]
  if (step === undefined) return `${node} hasn't run any code yet.`
  const event = getTriggerEvent(viewer, view)
  const send = event?.kind === 'deliver' ? network.index.sent[event.message]?.event : undefined
  const received = send && `received from ${send.src}: ${summarizeBody(send.body)}`
  const action = event?.kind === 'start' ? `${event.isRestart ? 're' : ''}started` : `ran ${step.activity}`
  const health = network.propagation.health.get(node)?.findLast((change) => change.at <= at)
  const sentences = [
    `At ${formatExactTime(step.at)}, ${node} ${received ?? action}.`,
    step.lines.length === 0 && 'None of your lines ran.',
    step.at < at && (view.steps[view.index + 1]?.at ?? Infinity) > at && 'It has run no code since.',
    health && health.state !== 'up' && `It's ${health.state} now.`,
  ]
  return sanitize(sentences.filter(Boolean).join(' '))
}

/** Folds the lines that didn't run as far as the canvas requires, unless the learner is moving the cursor. */
export function layoutSource(viewer: RunViewerState, view: CodeView, canvas: Canvas) {
  const { paint, symbols, height } = canvas
  const files = Object.keys(view.sources).map((file) => ({
    file,
    blocks: renderFile(file, viewer.network, view, canvas),
  }))
  const canFold = viewer.code?.line === undefined && view.line !== undefined
  const rows: string[] = []
  let cursorRow = 0
  for (const context of canFold ? contextSizes : [Infinity]) {
    rows.length = 0
    for (const { file, blocks } of files) {
      if (files.length > 1) rows.push(paint('title', sanitize(basename(file))))
      const isShown = (index: number) => (blocks[index]?.distance ?? 0) <= context
      let folded = 0
      for (const [index, block] of blocks.entries()) {
        if (block.isCursor) cursorRow = rows.length
        // Folding a single line would save nothing.
        if (isShown(index) || (isShown(index - 1) && isShown(index + 1))) rows.push(...block.rows)
        else folded++
        if (folded === 0 || !isShown(index + 1)) continue
        rows.push(paint('quiet', `   ${symbols.ellipsis} ${pluralize(folded, 'line')}`))
        folded = 0
      }
    }
    if (rows.length <= height) break
  }
  return { rows, cursorRow }
}

function renderFile(file: string, network: NetworkView, view: CodeView, style: RenderOptions): SourceBlock[] {
  const { paint, symbols, width } = style
  const source = view.sources[file] ?? []
  const step = view.steps[view.index]
  const inFile = <Item extends { line?: CodeLine }>(items: Item[] = []) =>
    items.filter(({ line }) => line?.file === file)
  const [sends, caught] = [inFile(step?.sends), inFile(step?.caught)]
  const counts = new Map(
    step?.lines.filter((ran) => ran.file === file).map(({ line, count }) => [line, count]),
  )
  const anchors = [...counts.keys(), ...[...sends, ...caught].map(({ line }) => line?.line ?? 0)]
  const numberWidth = Math.max(3, String(source.length).length)
  const margin = ' '.repeat(numberWidth + 1)
  return source.map((raw, index) => {
    const number = index + 1
    const isCursor = view.line?.file === file && view.line.line === number
    const isHere = ({ line }: { line?: CodeLine }) => line?.line === number
    const count = counts.get(number) ?? Number(caught.some(isHere))
    const text = sanitize(raw)
    const indent = ' '.repeat(Math.min(text.length - text.trimStart().length, width / 4))
    const wrap = (part: string) => wrapPlain(part, width - margin.length - 2 - indent.length)
    const label = `${(isCursor && symbols.pointer) || ' '}${String(number).padStart(numberWidth)}`
    const gutter = paint(isCursor ? 'selected' : 'quiet', label)
    const mark = count > 0 ? paint('good', symbols.executed) : ' '
    const code = wrap(text.trimStart()).map(
      (part, row) =>
        `${row === 0 ? gutter : margin}${mark} ${indent}${paint(count > 0 ? 'strong' : 'quiet', part)}`,
    )
    if (count > 1) {
      const label = paint('quiet', `  ran ${count} times`)
      const last = code.pop() ?? ''
      code.push(...(measureWidth(last + label) <= width ? [last + label] : [last, margin + indent + label]))
    }
    const errors = new Set(caught.filter(isHere).map(({ error }) => `caught ${error}`))
    const notes = [
      ...describeSends(sends.filter(isHere), network).map((note) => ['accent', note] as const),
      ...Array.from(errors, (note) => ['warn', note] as const),
    ].flatMap(([tone, note]) =>
      wrap(`${symbols.axis.corner} ${sanitize(note)}`).map(
        (part) => `${margin}  ${indent}${paint(tone, part)}`,
      ),
    )
    const distance = Math.min(...anchors.map((anchor) => Math.abs(anchor - number)))
    return { rows: [...code, ...notes], distance, isCursor }
  })
}

/** One note for each distinct message, with all of its receivers. */
function describeSends(sends: CodeStep['sends'], { trace, index }: NetworkView): string[] {
  const receivers = new Map<string, string[]>()
  for (const { eventId } of sends) {
    const event = trace.events[eventId]
    if (event?.kind !== 'send') continue
    const sent = index.sent[event.message]
    const isDropped = sent?.deliveries.length === 0 && sent.drops.length > 0
    const summary = summarizeBody(event.body)
    receivers.set(summary, [...(receivers.get(summary) ?? []), event.dest + (isDropped ? ' (dropped)' : '')])
  }
  return Array.from(receivers, ([summary, names]) => `sent ${summary} to ${names.join(', ')}`)
}
