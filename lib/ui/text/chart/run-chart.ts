import type { Canvas } from '../render-options.ts'

/** A chart of a run up to the simulated time `at`, in ms. `node` is the selected node. */
export type RunChart = {
  /** The node that the chart follows, if any. */
  subject?: string
  /** Times that playback steps through. */
  keyframes: number[]
  summary(at: number, node: string): string
  /** Returns no lines if the canvas is too small. */
  render(at: number, node: string, canvas: Canvas): string[]
  /** Replaces the list of values in the node details pane. */
  describeState?(at: number, node: string): string
}
