import type { Canvas } from '../../format/render-options.ts'
import type { NetworkView } from '../cluster/network-view.ts'

/** A whole chart as data, for the HTML report. Each point or state holds until the next one. */
export type ChartPlot = { title: string } & (
  | {
      kind: 'lines'
      maxValue: number
      thresholds: number[]
      lines: { label: string; points: [at: number, value: number][] }[]
    }
  | { kind: 'lanes'; lanes: { label: string; states: [at: number, state: string][] }[] }
)

/** A chart of a run up to the simulated time `at`, in ms. `node` is the selected node. */
export type RunChart = {
  /** The node that the chart follows, if any. */
  subject?: string
  /** Times that playback steps through. */
  keyframes: number[]
  summary(at: number, node: string): string
  plot(node: string): ChartPlot
  /** Returns no lines if the canvas is too small. */
  render(at: number, node: string, canvas: Canvas): string[]
  /** Replaces the list of values in the node details pane. */
  describeState?(at: number, node: string): string
}

const liveAxisStepMs = 10_000

/** A live chart's time axis grows in steps, so that the plot doesn't rescale on every frame. */
export function getChartEnd({ propagation: { end }, isLive }: NetworkView): number {
  return isLive ? Math.max(1, Math.ceil(end / liveAxisStepMs)) * liveAxisStepMs : end
}
