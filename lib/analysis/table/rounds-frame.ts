import { formatDuration, formatObserved, formatPercent, formatPortion } from '../../common/format.ts'
import { detectSchedule, listRounds } from '../propagation/gossip-rounds.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'
import { carriesValue, deliveryStatusAt } from '../propagation/traffic.ts'
import type { FrameColumn, FrameRow, TableFrame } from './frame.ts'
import { sliceAround } from './window.ts'

/** One row for each gossip round of a value. Rounds after the clock show only the prediction. */
export function buildRoundsFrame(
  network: NetworkView,
  at: number,
  value: PropagatedValue,
  maxRows: number,
): TableFrame {
  const size = network.propagation.nodes.length
  const rounds = listRounds(network, value)
  const hasPrediction = rounds[0]?.predicted !== undefined
  const count = (times: number[]) => times.filter((time) => time <= at).length
  const current = rounds.findLastIndex(({ arrivals, sends }) => count(arrivals) + count(sends) > 0)
  const createColumn = (label: string, isSummary = true): FrameColumn => ({
    label,
    width: Math.max(label.length, 5),
    isSummary,
    isNumeric: true,
  })
  let reached = 0
  const rows = rounds.map(({ arrivals, sends, duplicates, drops, predicted }, round): FrameRow => {
    reached += count(arrivals)
    const prediction = predicted === undefined ? [] : [{ text: formatPortion(predicted, size, 1) }]
    const label = String(round)
    if (round > current) return { label, cells: [{}, ...prediction] }
    return {
      label,
      isSelected: round === current,
      cells: [
        { text: `${reached}/${size}` },
        ...prediction,
        ...[sends, arrivals, duplicates, drops].map((times) => ({ text: String(count(times)) })),
        { bar: { length: reached / size, line: predicted && predicted / size } },
      ],
    }
  })
  const { before, visible, after } = sliceAround(rows, current, Math.max(1, maxRows))
  const inFlight = network.index.serverMessages.filter(
    (message) =>
      message.event.at <= at && deliveryStatusAt(message, at) === 'in flight' && carriesValue(message, value),
  ).length
  return {
    headline: `Value ${formatObserved(value)} reached ${reached} of ${size} nodes${inFlight > 0 ? `, with ${inFlight} in flight` : ''}`,
    marks: [],
    corner: 'round',
    labelWidth: 0,
    columns: [
      createColumn('reached', false),
      ...[...(hasPrediction ? ['predicted'] : []), 'sent', 'new', 'dups', 'dropped'].map((label) =>
        createColumn(label),
      ),
      { label: '', width: 8, isSummary: true, grows: true },
    ],
    rows: visible,
    isCompact: false,
    omittedColumns: [0, 0],
    omittedRows: before + after > 0 ? `${visible.length} of ${rows.length} rounds` : '',
    caption: describeModel(network, hasPrediction),
  }
}

function describeModel(network: NetworkView, hasPrediction: boolean): string {
  const { intervalMs, fanout } = detectSchedule(network) ?? {}
  const round = `A round is ${intervalMs === undefined ? 'one hop' : formatDuration(intervalMs)}.`
  if (!hasPrediction) return `${round} Predictions need a fixed fanout on a healthy full mesh.`
  const { loss } = network.trace.plan
  const model = intervalMs === undefined ? 'forwarding once' : 'push gossip'
  return `${round} Predicted: the mean for ${model}, fanout ${fanout}${loss ? `, ${formatPercent(loss)} loss` : ''}.`
}
