import type { FrameCell, FrameColumn, FrameRow, TableFrame } from '../../../analysis/table/frame.ts'
import type { ChartPlot } from '../../../render/chart/chart-model.ts'
import type { RowText } from '../../../render/pictures/history/history-text.ts'
import type { Timeline } from '../../../render/viewer/timeline.ts'
import type { ExplainedEvent } from '../../../report/explanation.ts'

// The code in this folder runs in the browser too, so it can't import anything that needs Node.js.

/** A value that changes over time. Each entry holds until the next. Times are simulated ms, in ascending order. */
export type TimeSeries<T> = [at: number, value: T][]

/** The first entry also stands for any earlier time. */
export function sampleAt<T>(series: TimeSeries<T>, at: number): T | undefined {
  return (series.findLast(([from]) => from <= at) ?? series[0])?.[1]
}

/** Everything that the player draws. It's embedded in the page as JSON, so every number is finite. */
export type RunData = {
  timeline: Timeline
  /** The clock of a page without scripts or without an explanation. */
  initial: PlayerClock
  failedAt: number | undefined
  status: TimeSeries<string>
  steps: PageStep[]
  events: PageEvent[]
  partitions: { name: string; from: number; to: number; links: string[] }[]
  /** The nodes, grouped by their side of a partition. */
  sides: TimeSeries<string[][]>
  network: PageNetwork | undefined
  /** A small run has a history, and a busy one a table of snapshots. */
  history: PageHistory | undefined
  table: PageTable | undefined
  chart: PageChart | undefined
  sources: PageSource[]
  /** Sentences that say what every panel leaves out. */
  omissions: string[]
}

/** `note` says what a panel leaves out to keep the page small. */
type Abridged = { note?: string | undefined }

export type PageChart = ChartPlot & Abridged

/** Several steps can share a time, so `step` says which one is selected. If undefined, it follows `at`. */
export type PlayerClock = { at: number; step?: number | undefined }

/** A stop of the clock: one of the explanation's events, or the crash. */
export type PageStep = {
  at: number
  text?: string | undefined
  eventId?: number | undefined
  node?: string | undefined
  /** The highlighted link. */
  focus?: { from: string; to: string } | undefined
  source?: { file: string; line: number } | undefined
}

/** `id` is an index into `Trace.events`. Only a message between nodes has a `flight`. A gap stands for omitted events. */
export type PageEvent = Pick<ExplainedEvent, 'at' | 'text'> & {
  id: number
  kind: ExplainedEvent['kind'] | 'gap'
  flight?: { from: string; to: string; sentAt: number; endsAt: number; isDropped: boolean } | undefined
}

export type PageNetwork = Abridged & {
  caption: string
  isFullMesh: boolean
  width: number
  height: number
  radius: number
  nodes: { id: string; x: number; y: number; states: TimeSeries<FrameCell>; path: TimeSeries<string[]> }[]
  /** The topology. Empty for a full mesh, where only the links that were used are drawn. */
  edges: [string, string][]
  /** The link on which each node first got the followed value, and when. */
  deliveries: { from: string; to: string; at: number }[]
}

export type PageHistory = {
  nodes: string[]
  /** The headline of a failed run. */
  failure: string | undefined
  subject: string | undefined
  rows: (Pick<RowText, 'time' | 'isBlamed' | 'omission' | 'cells'> & {
    at: number
    /** The event that the row is about, as in `PageEvent`. */
    id?: number | undefined
    caption: string
    cutBefore: string[]
  })[]
  legend: string[]
}

/** Frames mostly repeat each other, so they refer to their parts by index. */
export type PageTable = Abridged & {
  /** A failed run's headline, and then its blamed event and its marks. */
  failure: string[]
  frames: TimeSeries<Omit<TableFrame, 'columns' | 'rows'> & { columns: number; rows: number[] }>
  columns: FrameColumn[][]
  rows: (Omit<FrameRow, 'cells'> & { cells: number[] })[]
  cells: FrameCell[]
}

export function unpackFrame({ frames, columns, rows, cells }: PageTable, at: number): TableFrame | undefined {
  const frame = sampleAt(frames, at)
  return (
    frame && {
      ...frame,
      columns: columns[frame.columns] ?? [],
      rows: frame.rows
        .flatMap((index) => rows[index] ?? [])
        .map((row) => ({ ...row, cells: row.cells.map((index) => cells[index] ?? {}) })),
    }
  )
}

/** An excerpt that starts at `firstLine`. `file` is relative to the graded file's folder. */
export type PageSource = Abridged & { file: string; firstLine: number; lines: string[] }
