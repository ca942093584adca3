import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { rowsUntil } from '../../text/space-time/playback.ts'
import { formatExactTime } from '../../text/space-time/row.ts'
import { hardWrap, padEnd, sanitize, truncate } from '../../text/text.ts'
import { isLarge, type ScreenLayout, scrollLimit } from '../layout.ts'
import type { ScreenContext } from '../screen-view.ts'
import type { AppState } from '../state.ts'
import { withHints } from '../task/screen.ts'
import type { RunViewerState } from './exhibit.ts'
import { headline, networkPane, nodePane, type PaneSize, whyPane } from './panes.ts'

// Text that is read with the run in view: the hints, or the messages of a moment, whole.

type Given = { state: AppState; exhibit: RunViewerState; layout: ScreenLayout; tools: ScreenContext }

export function readingPane(given: Given): string[] {
  const { state, layout, tools } = given
  const { run, room, isBeside } = partsOf(given)
  const { title, lines } = documentOf(given, room.width)
  const first = state.run?.scroll ?? 0
  const { paint, symbols } = tools
  const text = [
    paint('strong', truncate(title, room.width, symbols.ellipsis)),
    ...lines.slice(first, first + room.height),
  ]
  if (!isBeside) return [...run, ...text]
  const left = layout.width - room.width - besideGap
  const bar = paint('quiet', symbols.axis.vertical)
  return Array.from(
    { length: room.height + 1 },
    (_, row) => `${padEnd(run[row] ?? '', left)} ${bar} ${text[row] ?? ''}`,
  )
}

export function spokenReading(given: Given): string[] {
  const { title, lines } = documentOf(given, given.layout.width)
  return [title, ...lines.slice(given.state.run?.scroll ?? 0)]
}

/** How far the text can be scrolled, and where in it the hints begin. */
export function readingScroll(given: Given): { height: number; limit: number; hintsAt: number[] } {
  const { width, height } = partsOf(given).room
  const { lines, hintsAt } = documentOf(given, width)
  return { height, limit: scrollLimit(lines.length, height), hintsAt }
}

/** What stays of the run, and the room for the text below its own title. */
function partsOf({ exhibit, layout, tools }: Given): { run: string[]; room: PaneSize; isBeside: boolean } {
  const { width, body } = layout
  const height = body - 1
  if (isLarge(layout)) {
    const left = Math.floor((width - besideGap) / 2)
    const network = networkPane(exhibit, { width: left, height: Math.floor(height / 2) }, tools)
    const why = whyPane(exhibit, left, tools)
    const run = [...network, '', ...why, '', ...nodePane(exhibit, left, tools)]
    return { run, room: { width: width - left - besideGap, height: height - 1 }, isBeside: true }
  }
  const half = Math.floor(height / 2)
  const head = truncate(headline(exhibit, tools.symbols.separator), width, tools.symbols.ellipsis)
  const run = half < leastNetwork ? [head] : [...networkPane(exhibit, { width, height: half }, tools), '']
  return { run, room: { width, height: height - run.length - 1 }, isBeside: false }
}

function documentOf(
  { state, exhibit, tools }: Given,
  width: number,
): { title: string; lines: string[]; hintsAt: number[] } {
  const { run, task } = state
  if (run?.pane !== 'hint' || task === undefined)
    return {
      title: `At ${formatExactTime(exhibit.at)}`,
      lines: wholeMessages(exhibit, width, tools),
      hintsAt: [],
    }
  const failed = exhibit.why?.check.name
  const title = failed === undefined ? 'Hints' : `For ${tools.symbols.failed} ${sanitize(failed)}`
  return { title, ...withHints([], task, width, tools) }
}

/** The last messages to arrive or be lost by the moment, with all that is in them. */
function wholeMessages(
  { diagram, at, network }: RunViewerState,
  width: number,
  tools: ScreenContext,
): string[] {
  const rows = rowsUntil(diagram, at).flatMap((row) =>
    row.kind === 'event' && row.event.message !== undefined ? [row.event] : [],
  )
  const latest = rows.filter((row) => row.at === rows.at(-1)?.at).slice(0, mostWhole)
  const whole = latest.flatMap(({ message }) => {
    const sent = network.index.sent[message ?? -1]
    return sent === undefined ? [] : [...messageLines(sent, width, tools), '']
  })
  return whole.length === 0 ? ['No message has arrived yet.'] : whole
}

function messageLines(
  { event, deliveries: [delivery], drops: [drop] }: SentMessage,
  width: number,
  { paint, symbols }: ScreenContext,
): string[] {
  const { src, dest, at, body } = event
  const end =
    delivery === undefined
      ? drop && `lost at ${formatExactTime(drop.at)}`
      : `arrived at ${formatExactTime(delivery.at)}`
  const head = `${src} ${symbols.arrows.right} ${dest}, sent at ${formatExactTime(at)}${end === undefined ? '' : `, ${end}`}`
  const text = sanitize(JSON.stringify(body, null, 2)).split('\n')
  return [
    paint('accent', truncate(head, width, symbols.ellipsis)),
    ...text.flatMap((line) => hardWrap(line, width)),
  ]
}

const mostWhole = 20
const leastNetwork = 5
/** Columns between two panes that stand side by side. */
const besideGap = 3
