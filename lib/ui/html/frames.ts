import { paintAnsi } from '../text/paint.ts'
import { unicodeSymbols } from '../text/symbols.ts'
import { truncate } from '../text/text.ts'
import { renderTimeline } from '../text/timeline/render.ts'
import { formatHeadline, renderRunPlot, renderSelectedNode } from '../viewer/render.ts'
import { getHighlightStart, getStepIndex, type RunViewerState } from '../viewer/state.ts'
import { ansiToHtml } from './ansi-to-html.ts'

/** Prerendered frames of a run, so the page needs no rendering code. */
export type RunAnimation = {
  /** The distinct HTML lines of all frames. */
  lines: string[]
  frames: Frame[]
  /** Index of the initial frame: the failure, or else the end of the run. */
  first: number
}

/** `views` has one array of indexes into `lines` per frame width. `step` is the active explanation step. */
type Frame = { at: number; since: number; step: number | undefined; title: string; views: number[][] }

/** Widths in columns, for wide and narrow screens. */
export const frameWidths = [76, 42] as const

export const htmlRenderContext = { paint: paintAnsi, symbols: unicodeSymbols }

export function buildAnimation(viewer: RunViewerState): RunAnimation {
  const states = downsample(listStates(viewer))
  const lineIndexes = new Map<string, number>()
  const internLine = (line: string) => {
    const index = lineIndexes.get(line) ?? lineIndexes.size
    lineIndexes.set(line, index)
    return index
  }
  const rendered = states.map((state) => frameWidths.map((width) => renderFrame(state, width)))
  const heights = frameWidths.map((_, view) => Math.max(...rendered.map((views) => views[view]?.length ?? 0)))
  const frames = states.map((state, index) => ({
    at: state.at,
    since: getHighlightStart(state),
    step: getStepIndex(state),
    title: formatHeadline(state, htmlRenderContext.symbols.separator),
    // Pad all frames to the same height so the content below doesn't jump.
    views: (rendered[index] ?? []).map((lines, view) =>
      Array.from({ length: heights[view] ?? 0 }, (_, row) => internLine(ansiToHtml(lines[row] ?? ''))),
    ),
  }))
  const isInitial = (state: RunViewerState) =>
    state.at === viewer.at && getStepIndex(state) === getStepIndex(viewer)
  const exactMatch = states.findIndex(isInitial)
  const first = exactMatch === -1 ? states.findLastIndex(({ at }) => at <= viewer.at) : exactMatch
  return { lines: [...lineIndexes.keys()], frames, first: Math.max(0, first) }
}

function renderFrame(state: RunViewerState, width: number): string[] {
  const node = state.explanation?.steps[getStepIndex(state) ?? -1]?.node ?? state.node
  const viewer = { ...state, node }
  const style = { ...htmlRenderContext, width }
  const { separator, ellipsis } = style.symbols
  return [
    style.paint('strong', truncate(formatHeadline(viewer, separator), width, ellipsis)),
    ...renderRunPlot(viewer, { ...style, height: maxNetworkHeight }),
    '',
    ...renderTimeline(viewer, style),
    '',
    ...renderSelectedNode(viewer, style),
  ]
}

/** One state per keyframe, or one per explanation step if several share a time. */
function listStates(viewer: RunViewerState): RunViewerState[] {
  const { timeline, explanation } = viewer
  return timeline.flatMap(({ at }) => {
    const stepIndexes = (explanation?.steps ?? []).flatMap((step, index) =>
      step.at === at || (at === viewer.at && index === viewer.step) ? [index] : [],
    )
    return (stepIndexes.length === 0 ? [undefined] : stepIndexes).map((step) => ({
      ...viewer,
      at,
      step,
    }))
  })
}

/** Samples about `maxFrames` states, always keeping explanation steps and the final state. */
function downsample(states: RunViewerState[]): RunViewerState[] {
  const stride = Math.ceil(states.length / maxFrames)
  return states.filter(
    (state, index) => index % stride === 0 || state.step !== undefined || index === states.length - 1,
  )
}

const maxFrames = 200
const maxNetworkHeight = 21
