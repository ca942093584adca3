import { type RunViewerState, sinceOf, toldOf } from '../terminal/run/exhibit.ts'
import { headline, networkPane, nodePane, timelinePane } from '../terminal/run/panes.ts'
import type { ScreenContext } from '../terminal/screen-view.ts'
import { paintAnsi } from '../text/paint.ts'
import { unicodeSymbols } from '../text/symbols.ts'
import { ansiToHtml } from './ansi-to-html.ts'

/** What a run looks like at every moment at which something happens, for a page that cannot draw by itself. */
export type RunAnimation = {
  /** Every line of any picture once, as HTML. */
  lines: string[]
  frames: Frame[]
  /** The frame to begin with: where the run goes wrong, or its end. */
  first: number
}

/** `views` has a picture for each width, by the numbers of its lines; `told` is the step of the explanation. */
type Frame = { at: number; since: number; told: number | undefined; title: string; views: number[][] }

/** Columns of a picture, for wide and for narrow screens. */
export const frameWidths = [76, 42] as const

/** What the run screen draws with. */
export const htmlRenderContext: ScreenContext = {
  ...{ paint: paintAnsi, symbols: unicodeSymbols, render: undefined, base: '', spoken: false },
  remember: (_, make) => make(),
}

export function buildAnimation(exhibit: RunViewerState): RunAnimation {
  const stops = thinned(stopsOf(exhibit))
  const numbers = new Map<string, number>()
  const numberOf = (line: string) => {
    const number = numbers.get(line) ?? numbers.size
    numbers.set(line, number)
    return number
  }
  const pictures = stops.map((stop) => frameWidths.map((width) => picture(stop, width)))
  const heights = frameWidths.map((_, view) => Math.max(...pictures.map((views) => views[view]?.length ?? 0)))
  const frames = stops.map((stop, index) => ({
    ...{ at: stop.at, since: sinceOf(stop), told: toldOf(stop).step },
    title: headline(stop, htmlRenderContext.symbols.separator),
    // All as high as the highest, so that nothing below them moves.
    views: (pictures[index] ?? []).map((lines, view) =>
      Array.from({ length: heights[view] ?? 0 }, (_, row) => numberOf(ansiToHtml(lines[row] ?? ''))),
    ),
  }))
  const isShown = (stop: RunViewerState) =>
    stop.at === exhibit.at && toldOf(stop).step === toldOf(exhibit).step
  const shown = stops.findIndex(isShown)
  const first = shown === -1 ? stops.findLastIndex(({ at }) => at <= exhibit.at) : shown
  return { lines: [...numbers.keys()], frames, first: Math.max(0, first) }
}

/** The cluster, the time, and the node that the step speaks of. */
function picture(stop: RunViewerState, width: number): string[] {
  const { why } = stop
  const node = why?.steps[toldOf(stop).step ?? -1]?.node ?? stop.node
  const exhibit = { ...stop, node }
  return [
    ...networkPane(exhibit, { width, height: tallest }, htmlRenderContext),
    ...['', ...timelinePane(exhibit, width, htmlRenderContext)],
    ...['', ...nodePane(exhibit, width, htmlRenderContext)],
  ]
}

/** Every moment at which something happens; where several steps are told of one, each has its own. */
function stopsOf(exhibit: RunViewerState): RunViewerState[] {
  const { timeline, why } = exhibit
  return timeline.flatMap(({ at }) => {
    const told = (why?.steps ?? []).flatMap((step, number) =>
      step.at === at || (at === exhibit.at && number === exhibit.told) ? [number] : [],
    )
    return (told.length === 0 ? [undefined] : told).map((step) => ({ ...exhibit, at, told: step }))
  })
}

/** Of very many, those that tell a step and every so many of the others. */
function thinned(stops: RunViewerState[]): RunViewerState[] {
  const every = Math.ceil(stops.length / most)
  return stops.filter(
    (stop, index) => index % every === 0 || stop.told !== undefined || index === stops.length - 1,
  )
}

const most = 200
const tallest = 22
