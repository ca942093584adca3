import type { CheckResult } from '../../../grading/grade/report.ts'
import { formatValueLabel } from '../../text/propagation/propagation.ts'
import type { Symbols } from '../../text/symbols.ts'
import { justify, padEnd, sanitize, truncate, wrapIndented } from '../../text/text.ts'
import { isLarge, position, type ScreenLayout } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import type { AppState } from '../state.ts'
import { comparedLines, comparedSpoken } from './compared.ts'
import type { RunViewerState } from './exhibit.ts'
import {
  headline,
  messagesPane,
  messagesPosition,
  networkPane,
  nodePane,
  type PaneSize,
  stepPane,
  timelinePane,
  whyPane,
} from './panes.ts'
import { readingPane, readingScroll, spokenReading } from './reading.ts'
import { indexOfShown, isShrinking } from './reduce.ts'
import { outcomeWord, resultDocument, resultLines } from './result.ts'
import { isWrong, type Pane, type RunState } from './state.ts'

/** A grading: one run of it, at one moment, with the value and the node in question, and why it fails. */
export function runScreen(state: AppState, layout: ScreenLayout, tools: ScreenContext): ScreenView {
  const { run, task } = state
  if (run === undefined) return { title: '', aside: '', body: [], info: '' }
  const title = task === undefined ? `Test of ${run.task}` : `${task.task.number} ${task.task.title}`
  const aside = outcomeWord(run, tools) + (task?.watching ? `${tools.symbols.separator}watching` : '')
  const { exhibit } = run
  if (exhibit === undefined || run.pane === 'result') {
    const { lines } = resultDocument(state, layout.width, tools)
    const info = position(run.scroll, layout.body, lines.length, tools)
    return { title, aside, body: lines.slice(run.scroll, run.scroll + layout.body), info }
  }
  const given = { state, run, exhibit, layout, tools }
  const isScreenReader = tools.isScreenReader ? { isScreenReader: spokenLines(given) } : {}
  return { title, aside, body: bodyOf(given), ...isScreenReader, info: infoOf(given) }
}

type Given = {
  state: AppState
  run: RunState
  exhibit: RunViewerState
  layout: ScreenLayout
  tools: ScreenContext
}

/** What the key for panes goes to: where nearly all stands side by side, there is little to go through. */
export function nextPane({ pane, exhibit }: RunState, layout: ScreenLayout): Pane {
  if (exhibit === undefined) return 'result'
  const order: Pane[] = isLarge(layout) ? ['run', 'result'] : ['run', 'node', 'messages', 'result']
  return order[(order.indexOf(pane) + 1) % order.length] ?? 'run'
}

function bodyOf(given: Given): string[] {
  const { run, exhibit, layout, tools } = given
  const { width, body } = layout
  const strip = stripLine(run, exhibit, width, tools)
  switch (run.pane) {
    case 'node':
      return [strip, ...nodePane(exhibit, width, tools)]
    case 'messages':
      return [strip, ...messagesPane(exhibit, { width, height: body - 1 }, tools)]
    case 'hint':
    case 'whole':
      return [strip, ...readingPane(given)]
    case 'run':
    case 'result':
      if (isLarge(layout)) return [strip, ...largeBody(given)]
      if (exhibit.before !== undefined) return [strip, ...comparedBody(given)]
      return body >= enoughForNetwork ? [strip, ...mediumBody(given)] : smallBody(given)
  }
}

/** The cluster beside why it fails, or beside itself as it was before; below it the time and the messages. */
function largeBody({ run, exhibit, layout, tools }: Given): string[] {
  const { width, body } = layout
  const rule = tools.paint('quiet', tools.symbols.rule.repeat(width))
  const top = { width, height: Math.min(tallestTop, Math.floor((body - linesBetween) * topShare)) }
  const upper =
    exhibit.before === undefined
      ? explainedLines(run, exhibit, top, tools)
      : comparedLines(run, exhibit, top, tools)
  const height = body - top.height - linesBetween
  const messages = messagesPane(exhibit, { width, height }, tools)
  return [rule, ...upper, rule, ...timelinePane(exhibit, width, tools), rule, ...messages]
}

/** The cluster, and beside it why the run fails and what the node knows. */
function explainedLines(
  run: RunState,
  exhibit: RunViewerState,
  { width, height }: PaneSize,
  tools: ScreenContext,
): string[] {
  const left = Math.floor(width * leftShare)
  const right = width - left - besideGap
  const network = networkPane(exhibit, { width: left, height }, tools)
  const node = nodePane(exhibit, right, tools)
  const { why } = exhibit
  const room = height - node.length - 1
  const whole = why === undefined ? resultLines(run, right, tools) : whyPane(exhibit, right, tools, room)
  // Where not all has room, the step that is told stands before what the check says.
  const words =
    why === undefined || whole.length <= room
      ? whole
      : [...stepPane(exhibit, right, tools), ...wrapIndented('  ', sanitize(why.check.message), right)]
  const gap = why !== undefined && words.length > room ? `  ${tools.symbols.ellipsis}` : ''
  const text = [...words.slice(0, room), gap, ...node]
  const bar = tools.paint('quiet', tools.symbols.axis.vertical)
  return Array.from(
    { length: height },
    (_, row) => `${padEnd(network[row] ?? '', left)} ${bar} ${text[row] ?? ''}`,
  )
}

/** The same run before and now, and the time that both share where it has room. */
function comparedBody({ run, exhibit, layout, tools }: Given): string[] {
  const { width, body } = layout
  const timeline = body >= enoughForNetwork ? timelinePane(exhibit, width, tools) : []
  const room = { width, height: body - 1 - timeline.length }
  return [...comparedLines(run, exhibit, room, tools), ...timeline]
}

/** The cluster, the step that is told, and the time; the key for panes shows the rest. */
function mediumBody({ run, exhibit, layout, tools }: Given): string[] {
  const { width, body } = layout
  const isRight = exhibit.why === undefined
  const short = isRight ? resultLines(run, width, tools).slice(0, 1) : stepPane(exhibit, width, tools)
  const timeline = timelinePane(exhibit, width, tools)
  const room = body - 1 - timeline.length
  const network = networkPane(exhibit, { width, height: room - short.length }, tools)
  const left = room - network.length
  const whole = isRight
    ? resultLines(run, width, tools).slice(0, left - 1)
    : whyPane(exhibit, width, tools, left)
  const text = whole.length <= left ? whole : short
  const free = Math.max(0, room - network.length - text.length)
  return [...network, ...Array(free).fill(''), ...text, ...timeline]
}

/** One step and one node. */
function smallBody({ run, exhibit, layout, tools }: Given): string[] {
  const { width, body } = layout
  const head = truncate(headline(exhibit, tools.symbols.separator), width, tools.symbols.ellipsis)
  const text =
    exhibit.why === undefined ? resultLines(run, width, tools).slice(0, 3) : stepPane(exhibit, width, tools)
  return [tools.paint('strong', head), ...text, ...nodePane(exhibit, width, tools)].slice(0, body)
}

function spokenLines(given: Given): string[] {
  const { run, exhibit, layout, tools } = given
  const { width, body } = layout
  if (run.pane === 'hint' || run.pane === 'whole') return spokenReading(given)
  const where = `The run shown: ${runName(exhibit)}`
  if (run.pane === 'messages') return messagesPane(exhibit, { width, height: body }, tools)
  const why =
    exhibit.before !== undefined
      ? comparedSpoken(run, exhibit, width, tools)
      : exhibit.why === undefined
        ? resultLines(run, width, tools)
        : whyPane(exhibit, width, tools)
  const node = nodePane(exhibit, width, tools)
  const now = headline(exhibit, tools.symbols.separator)
  return run.pane === 'node' ? [where, now, ...node] : [where, now, ...why, ...node]
}

/** A mark for each run, the one that is looked at among them, and the value that is followed. */
function stripLine(run: RunState, exhibit: RunViewerState, width: number, tools: ScreenContext): string {
  const { paint, symbols } = tools
  const shown = indexOfShown(run, run.past)
  const marks = run.past.map((past, index) => {
    const sign = isWrong(past) ? symbols.failed : symbols.passed
    return paint(index === shown ? 'selected' : isWrong(past) ? 'bad' : 'good', sign)
  })
  const waiting = paint('quiet', symbols.empty.repeat(Math.max(0, run.runs - run.past.length)))
  const { values } = exhibit.network.propagation
  const { value } = exhibit.spread
  const count =
    values.length < 2 || value === undefined ? '' : ` (${values.indexOf(value) + 1} of ${values.length})`
  const chosen =
    value === undefined ? '' : `value ${paint('strong', formatValueLabel(value))}${paint('quiet', count)}`
  const place = shown === -1 ? '' : `${shown + 1}: `
  const name = `${place}${runName(exhibit)}`
  const all = run.runs === 0 ? name : `${marks.join('')}${waiting}  ${name}`
  // Of many runs the marks have no room: their names and numbers say the same.
  return justify(run.runs + name.length + 2 <= width - 12 ? all : name, chosen, width, symbols.ellipsis)
}

function runName({ network }: RunViewerState): string {
  const { scenario, seed } = network.trace.plan
  return `${scenario}, seed ${seed}`
}

function infoOf(given: Given): string {
  const { run, exhibit, layout, tools } = given
  const { symbols, isScreenReader } = tools
  if (run.pane === 'hint' || run.pane === 'whole') {
    const { height, limit } = readingScroll(given)
    return position(run.scroll, height, limit + height, tools)
  }
  const motion = motionOf(exhibit, symbols)
  const parts = [...smallerText(run, exhibit), ...(isScreenReader ? [] : motion), ...mistakeOf(run)].join(
    symbols.separator,
  )
  if (run.pane !== 'messages') return parts
  const where = messagesPosition(exhibit, layout.body - 1, tools)
  return isScreenReader
    ? [runName(exhibit), where].join(symbols.separator)
    : justify(parts, where, layout.width, symbols.ellipsis)
}

/** That the run is being made smaller, or has been while the learner was looking at it as it was. */
function smallerText(run: RunState, exhibit: RunViewerState): string[] {
  const { smallest } = run
  if (smallest?.check === undefined) return []
  if (isShrinking(run)) return [shrinkingText(smallest.check)]
  const [small, shown] = [smallest.trace.plan, exhibit.network.trace.plan]
  const isSame = small.scenario === shown.scenario && small.seed === shown.seed
  return isSame && small.operations.length < shown.operations.length ? [smallerThere] : []
}

function shrinkingText({ size, shrunkFrom = size }: CheckResult): string {
  if (size === undefined || shrunkFrom === undefined) return ''
  const amount =
    shrunkFrom.nodes === size.nodes
      ? `${shrunkFrom.requests} to ${size.requests} requests`
      : `${shrunkFrom.nodes} to ${size.nodes} nodes`
  return `Making the run smaller: ${amount}. Any key ends that.`
}

/** Says by sign and word that time is passing. */
function motionOf({ playing, speed }: RunViewerState, symbols: Symbols): string[] {
  const times = speed === 1 ? '' : ` ${speed} times as fast`
  return playing ? [`${symbols.play} playing${times}`] : []
}

/** What a failure is known as; all about it is a key away. */
function mistakeOf({ outcome }: RunState): string[] {
  const [mistake] = outcome.kind === 'graded' ? outcome.report.mistakes : []
  return mistake === undefined ? [] : [`Mistake: ${mistake.title}`]
}

const smallerThere = 'A smaller run fails in the same way: ] shows it.'
const enoughForNetwork = 14
/** Rules and the timeline. */
const linesBetween = 7
const tallestTop = 24
const topShare = 0.62
const leftShare = 0.54
/** Columns between two panes that stand side by side. */
const besideGap = 3
