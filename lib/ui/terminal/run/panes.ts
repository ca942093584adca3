import { renderExplanation, renderExplanationStep } from '../../text/explanation/render.ts'
import { renderNetwork } from '../../text/network/render.ts'
import { renderNodeDetails } from '../../text/node/render.ts'
import { formatValueLabel, presenceAt } from '../../text/propagation/propagation.ts'
import { getCheckBadge } from '../../text/report/check-text.ts'
import {
  type DiagramRow,
  describeDiagramViewport,
  renderDiagramViewport,
  rowsUntil,
} from '../../text/space-time/playback.ts'
import { formatExactTime } from '../../text/space-time/row.ts'
import { sanitize, truncate } from '../../text/text.ts'
import { countInFlight, renderTimeline } from '../../text/timeline/render.ts'
import { position, scrollLimit, windowAround } from '../layout.ts'
import type { ScreenContext } from '../screen-view.ts'
import { type RunViewerState, sinceOf, toldOf } from './exhibit.ts'

// What is to be seen of a run, part by part; the screen puts the parts together.

export type PaneSize = { width: number; height: number }

/** The moment, who knows the value then, and the cluster; `name` stands for the moment where there are two. */
export function networkPane(
  exhibit: RunViewerState,
  { width, height }: PaneSize,
  { paint, symbols }: ScreenContext,
  name?: string,
): string[] {
  const { network, spread, node, at } = exhibit
  const shown = { at, since: sinceOf(exhibit), node, focus: toldOf(exhibit).focus }
  const canvas = { width, height: height - 1, paint, symbols }
  const title = headline(exhibit, symbols.separator, name)
  return [
    paint('strong', truncate(title, width, symbols.ellipsis)),
    ...(exhibit.chart?.render(at, node, canvas) ?? renderNetwork(network, spread, shown, canvas)),
  ]
}

/** When it is, how far the value has come, and what is going on besides. */
export function headline(
  { network, spread, chart, node: selected, at }: RunViewerState,
  separator: string,
  name = `at ${formatExactTime(at)}`,
): string {
  const { nodes } = network.propagation
  const { value } = spread
  const knowing = nodes.filter(
    (node) => value !== undefined && presenceAt(value, node, at) !== undefined,
  ).length
  const { observe } = network.trace.plan
  const verb = observe !== undefined && 'keys' in observe ? 'hold' : 'know'
  const underWay = chart === undefined ? countInFlight(spread, at) : 0
  const cuts = network.partitions
    .filter(({ from, to }) => from <= at && at < to)
    .map(({ name }) => `partition: ${name}`)
  return [
    name,
    ...(chart === undefined ? [] : [chart.summary(at, selected)]),
    ...(value === undefined ? [] : [`${knowing} of ${nodes.length} ${verb} ${formatValueLabel(value)}`]),
    ...(underWay === 0 ? [] : [`${underWay} in flight`]),
    ...cuts,
  ].join(separator)
}

/** Why it fails, with the step that is told now; with the check's rule as well, where all that takes at most so many lines. */
export function whyPane(
  exhibit: RunViewerState,
  width: number,
  tools: ScreenContext,
  most = Number.POSITIVE_INFINITY,
): string[] {
  return exhibit.why === undefined
    ? []
    : renderExplanation(exhibit.why, toldOf(exhibit).step, { ...tools, width }, most)
}

/** The check that fails and the step that is told now, alone. */
export function stepPane(exhibit: RunViewerState, width: number, tools: ScreenContext): string[] {
  const { why } = exhibit
  if (why === undefined) return []
  const { step } = toldOf(exhibit)
  const told = step === undefined ? [] : renderExplanationStep(why, step, true, { ...tools, width })
  const { glyph, tone } = getCheckBadge(why.check, tools.symbols)
  const name = truncate(`${glyph} ${sanitize(why.check.name)}`, width, tools.symbols.ellipsis)
  return [tools.paint(tone, name), ...told]
}

export function nodePane(
  { network, spread, chart, node, at }: RunViewerState,
  width: number,
  tools: ScreenContext,
): string[] {
  return renderNodeDetails(
    network,
    spread,
    { node, at, stateSummary: chart?.describeState?.(at, node) },
    { ...tools, width },
  )
}

export function timelinePane(
  { network, spread, why, timeline, at }: RunViewerState,
  width: number,
  tools: ScreenContext,
): string[] {
  return renderTimeline({ network, flow: spread, explanation: why, timeline, at }, { ...tools, width })
}

/** The messages up to the moment, an arrow for each; while the clock stands, those that follow too, as far as there is room. */
export function messagesPane(
  exhibit: RunViewerState,
  { width, height }: PaneSize,
  tools: ScreenContext,
): string[] {
  const { diagram, at, playing } = exhibit
  const rows = playedRows(exhibit)
  const { first } = messagesInView(exhibit, height, tools)
  const given = { first, height, since: sinceOf(exhibit) }
  if (tools.isScreenReader) return describeDiagramViewport(rows, given)
  return renderDiagramViewport(diagram, playing ? rows : diagram.rows, { ...tools, ...given, now: at, width })
}

export function messagesPosition(exhibit: RunViewerState, height: number, tools: ScreenContext): string {
  const { first, height: seen } = messagesInView(exhibit, height, tools)
  const { length } = playedRows(exhibit)
  if (tools.isScreenReader) return length === 0 ? '' : `from line ${first + 1} of ${length}`
  return position(first, seen, length, tools)
}

/** The rows in view: the latest, or where it was scrolled to. */
export function messagesInView(
  exhibit: RunViewerState,
  height: number,
  { isScreenReader }: ScreenContext,
): { first: number; height: number; limit: number } {
  const rows = playedRows(exhibit)
  // Of what is read out nobody knows how many lines it takes, so that any row may come first.
  const seen = isScreenReader ? 1 : Math.max(0, height - 1)
  const limit = scrollLimit(rows.length, seen)
  const since = sinceOf(exhibit)
  const fresh = rows.findIndex(({ at }) => at > since)
  const followed = isScreenReader
    ? Math.max(0, fresh)
    : windowAround(rows.length, seen, rows.length - 1).first
  return { first: Math.max(0, Math.min(exhibit.scroll ?? followed, limit)), height: seen, limit }
}

function playedRows({ diagram, at }: RunViewerState): DiagramRow[] {
  return rowsUntil(diagram, at)
}
