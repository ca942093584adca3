import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import type { Lane } from '../../analysis/table/lanes.ts'

/** A whole chart as data. Each point or state holds until the next one. */
export type ChartPlot = LinePlot | LanePlot

export type LinePlot = {
  kind: 'lines'
  title: string
  maxValue: number
  thresholds: number[]
  lines: { label: string; points: [at: number, value: number][] }[]
}

type LanePlot = { kind: 'lanes'; title: string; lanes: Lane[] }

/** A task's own chart. `at` is a simulated time in ms, and `node` is the selected node. */
export type RunChart = {
  /** The node that the chart follows, if any. */
  subject?: string
  /** Times that playback steps through. */
  keyframes: number[]
  summary(at: number, node: string): string
} & (AreaChart | LaneChart)

/** Up to two time series from 0 to `until` ms, on the same scale. */
export type AreaChart = {
  kind: 'area'
  until: number
  maxValue: number
  thresholds: number[]
  plot(node: string): LinePlot
  /** A fault to mark on the time axis. */
  fault: { kind: 'partition' | 'down'; label: string; isActive(at: number): boolean } | undefined
}

/** Each node's view of `subject` between two times. */
export type LaneChart = { kind: 'lanes'; subject: string; from: number; to: number; plot(): LanePlot }

const liveAxisIncrementMs = 10_000

/** A live chart's time axis grows in increments, so that the plot doesn't rescale on every frame. */
export function getChartEnd({ propagation: { end }, isLive }: NetworkView): number {
  return isLive ? Math.max(1, Math.ceil(end / liveAxisIncrementMs)) * liveAxisIncrementMs : end
}
