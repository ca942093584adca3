import { formatMetric, pluralize } from '../../../grading/checks/format.ts'
import { getErrorBounds } from '../../../theory/accuracy.ts'
import type { InfectionModel } from '../../../theory/delivery.ts'
import type { GossipParams } from '../../../theory/gossip-params.ts'
import type { MinRoundsResult } from '../../../theory/minimum-rounds.ts'
import { computeIndependentMiss } from '../../../theory/textbook.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrapIndentedSimple } from '../simple-line.ts'
import { renderTable } from '../simple-table.ts'
import {
  describeAccuracy,
  renderInformedCurve,
  renderTrialSummary,
  type TrialSummary,
} from './fanout-text.ts'
import { formatProbability, formatSmallProbability } from './probability.ts'

type RoundsReport = {
  question: GossipParams & { model: InfectionModel; target: number }
  found: MinRoundsResult
  trials: TrialSummary | undefined
}

/** The fewest rounds, and the rounds on the way. */
export function renderRoundsReport({ question, found, trials }: RoundsReport, pen: RenderOptions): string[] {
  const { nodes, crashed, loss, fanout, model, target } = question
  const { minRounds, delivery, method } = found
  const shown = minRounds === null ? delivery.byRound : delivery.byRound.slice(0, minRounds + 2)
  const first = Math.max(0, shown.length - mostRows)
  const rows = shown
    .slice(first)
    .map(({ pAll, pMiss, missed }, index) => [
      `${first + index === minRounds ? pen.symbols.pointer : ' '} ${first + index}`,
      ...[
        formatProbability(pAll),
        formatSmallProbability(pMiss),
        formatProbability(1 - missed / (nodes - crashed)),
      ],
      formatSmallProbability(computeIndependentMiss(question, first + index)),
    ])
  const head = ['R', 'P(all)', 'P(missed)', 'coverage', '(1-K/(N-1))^R']
  const verdict = minRounds === null ? never(target) : fewest(target, minRounds)
  const at = delivery.byRound[minRounds ?? delivery.byRound.length - 1]
  return [
    ...wrapIndentedSimple(
      '',
      `${pluralize(nodes, 'node')}, ${formatMetric(crashed)} crashed, loss ${loss}, K = ${fanout}, ${sends[model]}`,
      pen.width,
    ),
    ...wrapIndentedSimple('', verdict, pen.width).map((line) => pen.paint('title', line)),
    '',
    ...renderTable({ head, rows }, pen.width, pen.paint),
    ...renderTrialSummary(trials, at?.pAll ?? 0, pen),
    '',
    ...renderInformedCurve({ ...delivery, byRound: shown }, nodes - crashed, pen),
    '',
    ...wrapIndentedSimple(
      '',
      describeAccuracy(method, getErrorBounds(question, method, delivery.byRound.length - 1)),
      pen.width,
    ),
  ]
}

const mostRows = 20

const sends: { [model in InfectionModel]: string } = {
  forever: 'and every informed node sends in every round.',
  once: 'and a node sends once, in the round after it learned.',
}
const fewest = (target: number, rounds: number) =>
  `P(everybody is informed) is at least ${target} after ${pluralize(rounds, 'round')}, and not before.`
const never = (target: number) =>
  `P(everybody is informed) does not get to ${target}, however many the rounds.`
