import type { FrameColumn, FrameRow, TableFrame } from '../../analysis/table/frame.ts'
import { sum } from '../../common/collections.ts'
import { formatNumber, formatPercent, formatPortion, pluralize } from '../../common/format.ts'
import { type GossipRun, gossipTarget } from '../../demos/fanout/gossip-run.ts'
import type { ReachStats } from '../../theory/exact/gossip-params.ts'
import { meetsTarget } from '../../theory/minimum-fanout.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { wrap } from '../format/text.ts'
import { renderFrame } from '../pictures/table/frame-text.ts'
import { formatPAll } from './format.ts'

export function formatGossipTitle({ gossip: { nodes, fanout, loss }, seed }: GossipRun): string {
  const lossRate = loss === 0 ? 'no' : formatPercent(loss)
  return `Push gossip: ${formatNumber(nodes)} nodes, fanout ${fanout}, ${lossRate} loss, seed ${seed}`
}

export function describeGossipRule({ gossip }: GossipRun): string {
  const peers = pluralize(gossip.fanout, 'random peer')
  return `One node starts with a value. In each round, every node that has the value sends it to ${peers}.`
}

/** One row for each round. The rounds after `current` show only the prediction. */
export function buildGossipFrame({ gossip, rounds, predictions }: GossipRun, current: number): TableFrame {
  const { nodes } = gossip
  const reach = predictions.map(({ missed }) => nodes - missed)
  const sent = sum(rounds.slice(0, current + 1).map(({ sends }) => sends))
  let reached = 0
  const rows = rounds.map(({ arrivals, sends, duplicates, drops }, round): FrameRow => {
    reached += arrivals
    const predicted = reach[round]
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
  return {
    headline: `${pluralize(sent, 'message')} sent in ${pluralize(current, 'round')}`,
    marks: [],
    corner: 'round',
    labelWidth: 0,
    columns: [
      { ...createColumn('reached', `${nodes}/${nodes}`.length), isSummary: false },
      ...['predicted', 'sent', 'new', 'dups', 'dropped'].map((label) => createColumn(label)),
      { label: '', width: 8, isSummary: true, grows: true },
    ],
    rows,
    isCompact: false,
    omittedColumns: [0, 0],
    omittedRows: '',
  }
}

function createColumn(label: string, width = 5): FrameColumn {
  return { label, width: Math.max(label.length, width), isSummary: true, isNumeric: true }
}

/** The run's rounds, and then the rounds that a typical run needs and that the calculator's default target needs. */
export function describeGossipOutcome({ gossip, rounds, predictions }: GossipRun): string[] {
  const findRound = (target: number) => predictions.findIndex((reach) => meetsTarget(reach, target))
  const formatShare = (round: number) => formatPAll(predictions[round] as ReachStats, gossipTarget)
  const median = findRound(0.5)
  const enough = findRound(gossipTarget)
  const typical = `${formatShare(median)} of runs finish within ${pluralize(median, 'round')}`
  const slow = enough === median ? '' : `, and ${formatShare(enough)} within ${enough}`
  return [
    `This run took ${pluralize(rounds.length - 1, 'round')} to reach all ${formatNumber(gossip.nodes)} nodes.`,
    `By the calculator, ${typical}${slow}.`,
  ]
}

/** The run as far as the round `current`. The outcome follows the last round. */
export function renderGossipRun(run: GossipRun, current: number, style: RenderOptions): string[] {
  const { width, paint, symbols } = style
  const table = renderFrame(buildGossipFrame(run, current), { ...style, height: Infinity })
  const legend = [
    `predicted (${symbols.axis.vertical}): the mean number of nodes reached, from the fanout calculator`,
    'dups: messages that arrived at a node that already had the value',
  ]
  const outcome = current === run.rounds.length - 1 ? describeGossipOutcome(run) : []
  return [
    ...wrap(describeGossipRule(run), width),
    '',
    ...table,
    ...legend.flatMap((line) => wrap(paint('quiet', line), width)),
    '',
    ...outcome.flatMap((line) => wrap(paint('strong', line), width)),
  ]
}
