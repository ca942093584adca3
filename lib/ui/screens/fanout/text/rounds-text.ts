import { formatMetric, pluralize } from '../../../../common/format.ts'
import { getErrorBounds } from '../../../../theory/accuracy.ts'
import type { InfectionModel } from '../../../../theory/delivery.ts'
import type { GossipParams } from '../../../../theory/exact/gossip-params.ts'
import type { MinRoundsResult } from '../../../../theory/minimum-rounds.ts'
import { computeIndependentMiss } from '../../../../theory/textbook.ts'
import type { RenderOptions } from '../../../format/render-options.ts'
import { wrapSimple } from '../../../format/simple-line.ts'
import { renderTable } from '../../../format/simple-table.ts'
import { describeAccuracy, renderTrialSummary, type TrialSummary } from './fanout-text.ts'
import { formatProbability, formatSmallProbability, keepUncertain } from './format.ts'
import { renderRoundCurve } from './round-curve.ts'

type RoundsReport = {
  question: GossipParams & { model: InfectionModel; target: number }
  answer: MinRoundsResult
  trials: TrialSummary | undefined
}

/** The minimum number of rounds, with a table of the rounds leading up to it. */
export function renderRoundsReport(
  { question, answer, trials }: RoundsReport,
  style: RenderOptions,
): string[] {
  const { nodes, crashed, loss, fanout, model, target } = question
  const { minRounds, delivery, method } = answer
  const byRound = minRounds === null ? delivery.byRound : delivery.byRound.slice(0, minRounds + 2)
  const alive = nodes - crashed
  const informed = byRound.map(({ missed }) => alive - missed)
  const first = Math.max(0, byRound.length - maxRows)
  const rows = byRound
    .slice(first)
    .map(({ pAll, pMiss, missed }, index) => [
      `${first + index === minRounds ? style.symbols.pointer : ' '} ${first + index}`,
      formatProbability(keepUncertain(pAll, pMiss)),
      formatSmallProbability(pMiss),
      formatProbability(keepUncertain(1 - missed / alive, missed)),
      formatSmallProbability(computeIndependentMiss(question, first + index)),
    ])
  const head = ['R', 'P(all)', 'P(missed)', 'coverage', '(1-K/(N-1))^R']
  const verdict =
    minRounds === null
      ? `P(every node is informed) never reaches ${target}, in any number of rounds.`
      : `P(every node is informed) is at least ${target} after ${pluralize(minRounds, 'round')}, and not before.`
  const finalRound = delivery.byRound[minRounds ?? delivery.byRound.length - 1]
  return [
    ...wrapSimple(verdict, style.width).map((line) => style.paint('title', line)),
    '',
    ...wrapSimple(
      `${pluralize(nodes, 'node')}, ${formatMetric(crashed)} crashed, loss ${loss}, K = ${fanout}, ${modelDescriptions[model]}`,
      style.width,
    ),
    '',
    ...renderTable({ head, rows }, style.width, style.paint),
    ...renderTrialSummary(trials, finalRound?.pAll ?? 0, style),
    '',
    ...renderRoundCurve(informed, alive, style, { height: 8, caption: 'nodes informed, expected' }),
    '',
    ...wrapSimple(
      describeAccuracy(method, getErrorBounds(question, method, delivery.byRound.length - 1)),
      style.width,
    ),
  ]
}

const maxRows = 20

const modelDescriptions: { [model in InfectionModel]: string } = {
  forever: 'and every informed node sends in every round.',
  once: 'and a node sends once, in the round after it is informed.',
}
