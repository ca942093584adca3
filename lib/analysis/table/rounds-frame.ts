import { formatDuration, formatObserved, formatPercent, formatPortion } from '../../common/format.ts'
import { detectSchedule, listRounds, predictReach } from '../propagation/gossip-rounds.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'
import type { ReachModel } from '../propagation/sample-reach.ts'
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
  const { model, reach } = predictReach(network, value) ?? {}
  const count = (times: number[]) => times.filter((time) => time <= at).length
  const current = rounds.findLastIndex(({ arrivals, sends }) => count(arrivals) + count(sends) > 0)
  const createColumn = (label: string, isSummary = true): FrameColumn => ({
    label,
    width: Math.max(label.length, 5),
    isSummary,
    isNumeric: true,
  })
  let reached = 0
  const rows = rounds.map(({ arrivals, sends, duplicates, drops }, round): FrameRow => {
    reached += count(arrivals)
    const predicted = reach?.[round]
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
      ...[...(reach ? ['predicted'] : []), 'sent', 'new', 'dups', 'dropped'].map((label) =>
        createColumn(label),
      ),
      { label: '', width: 8, isSummary: true, grows: true },
    ],
    rows: visible,
    isCompact: false,
    omittedColumns: [0, 0],
    omittedRows: before + after > 0 ? `${visible.length} of ${rows.length} rounds` : '',
    caption: describeModel(network, model),
  }
}

function describeModel(network: NetworkView, model: ReachModel | undefined): string {
  const { intervalMs } = detectSchedule(network) ?? {}
  const round = `A round is ${intervalMs === undefined ? 'one hop' : formatDuration(intervalMs)}.`
  if (!model) return `${round} Predictions need plain gossip on a healthy full mesh.`
  const { rule, fanout, loss } = model
  const design = rule.kind === 'once' ? 'forwarding once' : rule.pulls ? 'push-pull' : 'push'
  return `${round} Predicted: sampled mean for ${design}, fanout ${fanout}${loss ? `, ${formatPercent(loss)} loss` : ''}.`
}
