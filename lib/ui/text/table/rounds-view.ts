import { formatPercent, formatPortion } from '../../../common/format.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas } from '../../format/render-options.ts'
import type { TableColumn } from '../../format/table.ts'
import { formatDuration, truncate, wrap } from '../../format/text.ts'
import { detectSchedule, listRounds } from '../../models/cluster/gossip-rounds.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { formatValueLabel } from '../../models/cluster/propagation.ts'
import { listEventsUntil, listValueEvents } from '../../models/table/column-history.ts'
import type { TableCursor } from '../../models/table/table-model.ts'
import {
  formatHidden,
  formatOverflow,
  type PropagationView,
  renderHistory,
  sliceAround,
} from './table-view.ts'

/** The width of all columns except the bar, with their full headings. */
const numbersWidth = 53
const minHistoryRows = 6
const maxBarWidth = 40
const minHeightForNotes = 13

/** One row per gossip round of the selected value. Rounds after the clock show only the prediction. */
export function buildRoundsView(network: NetworkView, cursor: TableCursor, canvas: Canvas): PropagationView {
  const { width, height, paint, symbols } = canvas
  const { nodes, values } = network.propagation
  const value = cursor.value ?? values[0]
  if (value === undefined)
    return {
      summary: 'No values written',
      overflow: '',
      caption: [],
      table: { columns: [], rows: [] },
      notes: [],
    }
  const rounds = listRounds(network, value)
  const hasPrediction = rounds[0]?.predicted !== undefined
  const isNarrow = width < numbersWidth
  const barWidth = Math.min(maxBarWidth, width - numbersWidth)
  const count = (times: number[]) => times.filter((time) => time <= cursor.at).length
  const current = rounds.findLastIndex(({ arrivals, sends }) => count(arrivals) + count(sends) > 0)

  const headings = {
    round: 'round',
    reached: 'reached',
    ...(barWidth >= 8 && { bar: ' '.repeat(barWidth) }),
    ...(hasPrediction && { predicted: isNarrow ? 'model' : 'predicted' }),
    messages: 'sent',
    ...(!isNarrow && { added: 'new' }),
    duplicates: 'dups',
    ...(!isNarrow && { drops: 'dropped' }),
  }
  const toCells = (reach: number) => Math.ceil((reach / nodes.length) * barWidth)
  const predictionMarker = paint('accent', symbols.axis.vertical)
  function renderBar(reach: number, predicted: number | undefined, tone: Tone): string {
    const bar = ''.padEnd(toCells(reach), symbols.span).padEnd(barWidth)
    if (predicted === undefined) return paint(tone, bar)
    const position = toCells(predicted)
    return paint(tone, bar.slice(0, position - 1)) + predictionMarker + paint(tone, bar.slice(position))
  }

  let reached = 0
  const rows = rounds.map(({ arrivals, sends, duplicates, drops, predicted }, round) => {
    reached += count(arrivals)
    const tone = arrivals.some((time) => cursor.since < time && time <= cursor.at) ? 'title' : 'accent'
    const cells: Record<string, string> = {
      round: round === current ? paint('title', `${symbols.pointer} ${round}`) : String(round),
      predicted: paint('accent', predicted === undefined ? '' : formatPortion(predicted, nodes.length, 1)),
      ...(round <= current && {
        reached: paint(tone, `${reached}/${nodes.length}`),
        bar: renderBar(reached, predicted, tone),
        added: `+${count(arrivals)}`,
        drops: String(count(drops)),
        messages: String(count(sends)),
        duplicates: String(count(duplicates)),
      }),
    }
    return Object.keys(headings).map((column) => cells[column] ?? '')
  })

  const ended = rounds.slice(1).flatMap(({ arrivals, duplicates, drops }) => [arrivals, duplicates, drops])
  const inFlight = count(rounds.slice(1).flatMap(({ sends }) => sends)) - count(ended.flat())
  const legend = [
    'bar' in headings &&
      hasPrediction &&
      `${paint('accent', symbols.span)} reached  ${predictionMarker} predicted`,
    inFlight > 0 && `${paint('warn', symbols.network.arrowheads.right)} ${inFlight} still in flight`,
  ]
  const focus = `${legend.filter(Boolean).join('  ')}\n\n${describeModel(network, hasPrediction)}`
  const notes = height < minHeightForNotes ? [] : wrap(focus, width)
  const { before, visible, after } = sliceAround(
    rows,
    current,
    Math.max(1, height - notes.length - (notes.length > 0 ? 3 : 2)),
  )
  const freeRows = height - notes.length - visible.length - 4
  const events = listEventsUntil(listValueEvents(network, value, cursor.at), cursor.at)
  if (freeRows >= minHistoryRows)
    notes.push(
      '',
      ...renderHistory('this value', events, { ...canvas, height: Math.min(freeRows, events.length + 1) }),
    )
  const columns = Object.values(headings).map((heading): TableColumn => ({ heading, align: 'right' }))
  return {
    summary: `Value ${truncate(formatValueLabel(value), 20, symbols.ellipsis)} reached ${reached} of ${nodes.length} nodes`,
    overflow: [
      formatOverflow('round', [symbols.arrows.up, before.length], [symbols.arrows.down, after.length]),
      formatHidden(isNarrow ? ['new', 'dropped'] : []),
    ]
      .join('  ')
      .trim(),
    caption: height < minHeightForNotes ? [] : [''],
    table: { columns, rows: visible },
    notes,
  }
}

function describeModel(network: NetworkView, hasPrediction: boolean): string {
  const { intervalMs, fanout } = detectSchedule(network) ?? {}
  const round = `A round is ${intervalMs === undefined ? 'one hop' : formatDuration(intervalMs)}.`
  if (!hasPrediction)
    return `${round} A prediction needs a fixed fanout, a full mesh and no partitions or crashes.`
  const { loss } = network.trace.plan
  const params = `fanout ${fanout}${loss ? ` and ${formatPercent(loss)} loss` : ''}`
  return intervalMs === undefined
    ? `${round} The prediction is the mean reach if each node forwards once with ${params}. Skipping the sender reaches more.`
    : `${round} The prediction is the mean reach of synchronous push gossip with ${params}. Pulling or forwarding on receipt is faster.`
}
