import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import type { Lane } from '../../analysis/table/lanes.ts'

/** A whole chart as data, for the HTML report. Each point or state holds until the next one. */
export type ChartPlot = { title: string } & (
  | {
      kind: 'lines'
      maxValue: number
      thresholds: number[]
      lines: { label: string; points: [at: number, value: number][] }[]
    }
  | { kind: 'lanes'; lanes: Lane[] }
)

/** A task's own chart. `at` is a simulated time in ms, and `node` is the selected node. */
export type RunChart = {
  /** The node that the chart follows, if any. */
  subject?: string
  /** Times that playback steps through. */
  keyframes: number[]
  summary(at: number, node: string): string
  plot(node: string): ChartPlot
} & (AreaChart | LaneChart)

/** Up to two time series from 0 to `until` ms, on the same scale. */
export type AreaChart = {
  kind: 'area'
  until: number
  maxValue: number
  thresholds: number[]
  listSeries(node: string): AreaSeries[]
  /** A fault to mark on the time axis. */
  fault: { kind: 'partition' | 'down'; label: string; isActive(at: number): boolean } | undefined
}

export type AreaSeries = { label: string; valueAt(at: number): number }

/** Each node's view of `subject` between two times. */
export type LaneChart = { kind: 'lanes'; subject: string; from: number; to: number; listLanes(): Lane[] }

const liveAxisIncrementMs = 10_000

/** A live chart's time axis grows in increments, so that the plot doesn't rescale on every frame. */
export function getChartEnd({ propagation: { end }, isLive }: NetworkView): number {
  return isLive ? Math.max(1, Math.ceil(end / liveAxisIncrementMs)) * liveAxisIncrementMs : end
}
