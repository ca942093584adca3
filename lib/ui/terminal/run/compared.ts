import { formatExactTime } from '../../text/space-time/row.ts'
import { padEnd, sanitize, wrapIndented } from '../../text/text.ts'
import type { ScreenContext } from '../screen-view.ts'
import { beforeOf, type RunViewerState } from './exhibit.ts'
import { headline, networkPane, nodePane, type PaneSize, stepPane, whyPane } from './panes.ts'
import { resultLines } from './result.ts'
import { failuresOf, type RunState } from './state.ts'

/**
 * A run with the program as it was, and the same run with the program as it is now: beside each other, or where that is
 * too narrow one below the other.
 */
export function comparedLines(
  run: RunState,
  exhibit: RunViewerState,
  { width, height }: PaneSize,
  tools: ScreenContext,
): string[] {
  const before = beforeOf(exhibit)
  if (before === undefined) return []
  const isWide = width >= enoughForTwo
  const room = isWide
    ? { width: Math.floor((width - besideGap) / 2), height }
    : { width, height: Math.floor(height / 2) }
  const most = room.height - leastNetwork
  const told = wordsFor(before, room.width, tools, most)
  const tellsNow = wordsFor(exhibit, room.width, tools, most)
  const news = newsLines(run, exhibit, room.width, tools)
  // What fails elsewhere is told whole; of how the grading stands, the first lines.
  const needed = tellsNow.length + (failuresOf(run).length > 0 ? news.length : Math.min(news.length, 3))
  // Beside each other both are drawn at one scale, which leaves room for the longer text.
  const [oldText, nowText] = isWide
    ? Array(2).fill(Math.max(told.length, needed))
    : [told.length, tellsNow.length + news.length]
  const old = columnOf(`Before, at ${formatExactTime(exhibit.at)}`, before, told, oldText, room, tools)
  const now = columnOf('Now', exhibit, [...tellsNow, ...news], nowText, room, tools)
  // What stands below the two pictures begins on the same line, whatever their heights.
  const tallest = isWide ? Math.max(old.network.length, now.network.length) : 0
  const lines = ({ network, text }: Column) => {
    const gap = Array(Math.max(0, tallest - network.length)).fill('')
    const all = [...network, ...gap, ...text]
    return Array.from({ length: room.height }, (_, row) => all[row] ?? '')
  }
  if (!isWide) return [...lines(old), ...lines(now)]
  const beside = lines(now)
  const bar = tools.paint('quiet', tools.symbols.axis.vertical)
  return lines(old).map((line, row) => `${padEnd(line, room.width)} ${bar} ${beside[row]}`)
}

/** The same for the ear. */
export function comparedSpoken(
  run: RunState,
  exhibit: RunViewerState,
  width: number,
  tools: ScreenContext,
): string[] {
  const before = beforeOf(exhibit)
  const then = before === undefined ? '' : headline(before, tools.symbols.separator, 'Before')
  return [then, ...wordsFor(exhibit, width, tools), ...newsLines(run, exhibit, width, tools)]
}

type Column = { network: string[]; text: string[] }

/** `kept`: how many lines below the picture are kept for words. */
function columnOf(
  name: string,
  exhibit: RunViewerState,
  words: string[],
  kept: number,
  room: PaneSize,
  tools: ScreenContext,
): Column {
  const height = Math.min(room.height, Math.max(leastNetwork, room.height - kept - 1))
  const network = networkPane(exhibit, { ...room, height }, tools, name)
  return { network, text: ['', ...words, '', ...nodePane(exhibit, room.width, tools)] }
}

/** Why the run fails, in at most so many lines where that can be done; or that it doesn't any more. */
function wordsFor(
  exhibit: RunViewerState,
  width: number,
  tools: ScreenContext,
  most = Number.POSITIVE_INFINITY,
): string[] {
  const { paint, symbols } = tools
  if (exhibit.why !== undefined) {
    const whole = whyPane(exhibit, width, tools, most)
    return whole.length <= most ? whole : stepPane(exhibit, width, tools)
  }
  return exhibit.network.trace.end.kind === 'finished'
    ? [`${paint('good', symbols.passed)} This run holds now.`]
    : wrapIndented(`${paint('bad', symbols.failed)} `, 'This run does not come to its end now.', width)
}

/** What there is to say of the whole grading while a run that holds now is looked at: first what fails elsewhere. */
function newsLines(run: RunState, { why }: RunViewerState, width: number, tools: ScreenContext): string[] {
  if (why !== undefined) return []
  const [failure] = failuresOf(run)
  if (failure === undefined) return ['', ...resultLines(run, width, tools)]
  const { name, message } = failure.check
  return [
    '',
    ...wrapIndented(`${tools.paint('bad', tools.symbols.failed)} `, sanitize(name), width),
    ...wrapIndented('  ', `${sanitize(message)} Press ] to see it.`, width),
  ]
}

const enoughForTwo = 76
/** Columns between the two. */
const besideGap = 3
/** What a cluster gets at least, with the lines above and below it. */
const leastNetwork = 7
