import { zip } from 'es-toolkit/array'
import { hasPropagation, hasReplicaState } from '../../../analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../../analysis/table/build-frame.ts'
import type { FrameCell, FrameLine } from '../../../analysis/table/frame.ts'
import { abbreviateLine, abbreviateValue } from '../../../common/abbreviate.ts'
import { downsample } from '../../../common/collections.ts'
import { paintPlain } from '../../../render/format/paint.ts'
import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { describeSubject, listLegend } from '../../../render/pictures/history/cells.ts'
import { joinPhrases, listRowTexts } from '../../../render/pictures/history/history-text.ts'
import { buildViewerHistory } from '../../../render/pictures/history/viewer-history.ts'
import { renderFailure, renderFailureHeadline } from '../../../render/pictures/table/failure-text.ts'
import { getFrameOptions } from '../../../render/viewer/table-view.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { PageHistory, PageTable } from '../player/run-data.ts'
import { sampleSeries, sortTimes } from './sampling.ts'

export const maxRows = 25
/** Limits the number of samples times the number of replicas. */
const maxEvaluations = 100_000
const maxSamples = 400

/** About as many characters as fit across the page. */
const pageColumns = 110
/** The browser wraps the text. */
const unwrapped = { width: Number.MAX_SAFE_INTEGER, paint: paintPlain, symbols: unicodeSymbols }

/** The rows that the terminal shows. */
export function buildPageHistory(viewer: RunViewerState): PageHistory {
  const history = buildViewerHistory(viewer, pageColumns)
  const { nodes } = history
  const rows = zip(history.rows, listRowTexts(history, unicodeSymbols)).map(
    ([{ at, eventId, cutBefore }, text]) => ({
      time: text.time,
      isBlamed: text.isBlamed,
      omission: text.omission,
      cells: text.cells,
      caption: joinPhrases([...text.captions, ...text.errors]),
      at,
      id: eventId,
      cutBefore,
    }),
  )
  // The page draws a partition as a dashed line.
  const symbols = { ...unicodeSymbols, network: { ...unicodeSymbols.network, partition: unicodeSymbols.gap } }
  const [failure] = renderFailureHeadline(viewer, unwrapped)
  return { nodes, failure, subject: describeSubject(history), rows, legend: listLegend(history, symbols) }
}

/** Records a busy run's snapshots. They're exact at `anchors`, and at as many changes of a replica as the limits allow. */
export function buildPageTable(viewer: RunViewerState, anchors: number[]): PageTable | undefined {
  const { network, focus } = viewer
  if (!(focus ? hasReplicaState(network) : hasPropagation(network))) return undefined
  const { changeTimes, nodes, values } = network.propagation
  const budget = Math.max(2, Math.min(maxSamples, Math.ceil(maxEvaluations / (nodes.length * values.length))))
  const times = sortTimes([...anchors, ...downsample(changeTimes, budget)])

  const table: PageTable = {
    failure: renderFailure(viewer, unwrapped),
    note:
      changeTimes.length > budget
        ? `The table was sampled at ${times.length} times, and can lag between them.`
        : undefined,
    frames: [],
    columns: [],
    rows: [],
    cells: [],
  }
  const addColumns = createPool(table.columns)
  const addRow = createPool(table.rows)
  const addCell = createPool(table.cells)
  table.frames = sampleSeries(times, (at) => {
    const frame = buildTableFrame(network, at, { ...getFrameOptions(viewer), node: undefined, maxRows })
    return {
      ...frame,
      headline: abbreviateLine(frame.headline, 120),
      // The page only needs to know whether there are any.
      marks: frame.marks.slice(0, 1).map(clipLabel),
      columns: addColumns(frame.columns.map(clipLabel)),
      rows: frame.rows.map((row) =>
        addRow({ ...clipLabel(row), cells: row.cells.map(clipCell).map(addCell) }),
      ),
    }
  })
  return table
}

const clipLabel = <Line extends FrameLine>(line: Line): Line => ({
  ...line,
  label: abbreviateValue(line.label, 24),
})

const clipCell = (cell: FrameCell): FrameCell => ({
  ...cell,
  text: cell.text && abbreviateValue(cell.text, 48),
})

/** Returns a function that adds an item to `items`, unless an equal one is there, and returns its index. */
function createPool<Item>(items: Item[]): (item: Item) => number {
  const indexes = new Map<string, number>()
  return (item) => {
    const key = JSON.stringify(item)
    return indexes.getOrInsertComputed(key, () => items.push(item) - 1)
  }
}
