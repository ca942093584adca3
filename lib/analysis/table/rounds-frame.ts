import { sum } from '../../common/collections.ts'
import { formatDuration, formatObserved, formatPercent, formatPortion } from '../../common/format.ts'
import { detectSchedule, listRounds, predictReach, type RoundActivity } from '../propagation/gossip-rounds.ts'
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
  const nodes = network.propagation.nodes.length
  const { model, reach } = predictReach(network, value) ?? {}
  const count = (times: number[]) => times.filter((time) => time <= at).length
  const rounds = listRounds(network, value).map(({ sends, arrivals, duplicates, drops }) => ({
    sends: count(sends),
    arrivals: count(arrivals),
    duplicates: count(duplicates),
    drops: count(drops),
  }))
  const current = rounds.findLastIndex(({ arrivals, sends }) => arrivals + sends > 0)
  const reached = sum(rounds.map(({ arrivals }) => arrivals))
  const inFlight = network.index.serverMessages.filter(
    (message) =>
      message.event.at <= at && deliveryStatusAt(message, at) === 'in flight' && carriesValue(message, value),
  ).length
  const pending = inFlight > 0 ? `, with ${inFlight} in flight` : ''
  return {
    ...layOutRounds({ nodes, rounds, reach, current }, maxRows),
    headline: `Value ${formatObserved(value)} reached ${reached} of ${nodes} nodes${pending}`,
    caption: describeModel(network, model),
  }
}

export type RoundCounts = Record<keyof RoundActivity, number>

/** `reach` is the predicted number of nodes after each round, and `current` is the last round that has begun. */
type CountedRounds = { nodes: number; rounds: RoundCounts[]; reach: number[] | undefined; current: number }

export function layOutRounds(
  { nodes, rounds, reach, current }: CountedRounds,
  maxRows: number,
): Omit<TableFrame, 'headline'> {
  const createColumn = (label: string, width = 5): FrameColumn => ({
    label,
    width: Math.max(label.length, width),
    isSummary: true,
    isNumeric: true,
  })
  let reached = 0
  const rows = rounds.map(({ arrivals, sends, duplicates, drops }, round): FrameRow => {
    reached += arrivals
    const predicted = reach?.[round]
    const prediction = predicted === undefined ? [] : [{ text: formatPortion(predicted, nodes, 1) }]
    const label = String(round)
    if (round > current) return { label, cells: [{}, ...prediction] }
    return {
      label,
      isSelected: round === current,
      cells: [
        { text: `${reached}/${nodes}` },
        ...prediction,
        ...[sends, arrivals, duplicates, drops].map((count) => ({ text: String(count) })),
        { bar: { length: reached / nodes, line: predicted && predicted / nodes } },
      ],
    }
  })
  const { before, visible, after } = sliceAround(rows, current, Math.max(1, maxRows))
  return {
    marks: [],
    corner: 'round',
    labelWidth: 0,
    columns: [
      { ...createColumn('reached', `${nodes}/${nodes}`.length), isSummary: false },
      ...[...(reach ? ['predicted'] : []), 'sent', 'new', 'dups', 'dropped'].map((label) =>
        createColumn(label),
      ),
      { label: '', width: 8, isSummary: true, grows: true },
    ],
    rows: visible,
    isCompact: false,
    omittedColumns: [0, 0],
    omittedRows: before + after > 0 ? `${visible.length} of ${rows.length} rounds` : '',
  }
}

function describeModel(network: NetworkView, model: ReachModel | undefined): string {
  const { intervalMs } = detectSchedule(network) ?? {}
  const round = `A round is ${intervalMs === undefined ? 'one hop' : formatDuration(intervalMs)}.`
  if (!model) return `${round} Predictions need plain gossip on a healthy full mesh.`
  const { rule, fanout, loss } = model
  const design = rule.kind === 'once' ? 'forwarding once' : rule.pulls ? 'push-pull' : 'push'
  const losses = loss ? `, ${formatPercent(loss)} loss` : ''
  return `${round} Predicted: sampled mean for ${design}, fanout ${fanout}${losses}.`
}
