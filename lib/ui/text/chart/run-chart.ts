import type { Canvas } from '../render-options.ts'

/** A run drawn over time, up to the moment `at` (simulated ms). `node` is the one that is selected. */
export type RunChart = {
  /** The node that it's about, if it's about one. */
  subject?: string
  /** The moments worth stopping at. */
  keyframes: number[]
  /** What it shows at that moment, in a few words. */
  summary(at: number, node: string): string
  /** Nothing where there's no room. */
  render(at: number, node: string, canvas: Canvas): string[]
  /** What the node holds, where its values one by one would say little. */
  describeState?(at: number, node: string): string
}
