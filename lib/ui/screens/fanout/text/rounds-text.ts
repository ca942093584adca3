import { pluralize } from '../../../../common/format.ts'
import { getErrorBounds } from '../../../../theory/accuracy.ts'
import type { InfectionModel } from '../../../../theory/delivery.ts'
import type { GossipParams } from '../../../../theory/exact/gossip-params.ts'
import type { MinRoundsResult } from '../../../../theory/minimum-rounds.ts'
import type { RenderOptions } from '../../../format/render-options.ts'
import { wrapSimple } from '../../../format/simple-line.ts'
import { renderTable } from '../../../format/simple-table.ts'
import {
  describeAccuracy,
  describeAssumptions,
  formatReachCells,
  getReachHeadings,
  oneSenderBound,
  renderTrialSummary,
  type TrialSummary,
} from './fanout-text.ts'
import { renderRoundCurve } from './round-curve.ts'

type RoundsReport = {
  question: GossipParams & { model: InfectionModel; target: number }
  answer: MinRoundsResult
  trials: TrialSummary | undefined
  showsFormulas: boolean
}

/** The minimum number of rounds, with a table of the rounds leading up to it. */
export function renderRoundsReport(
  { question, answer, trials, showsFormulas }: RoundsReport,
  style: RenderOptions,
): string[] {
  const { nodes, crashed, fanout, target } = question
  const { minRounds, delivery, method } = answer
  const byRound = minRounds === null ? delivery.byRound : delivery.byRound.slice(0, minRounds + 2)
  const alive = nodes - crashed
  const informed = byRound.map(({ missed }) => alive - missed)
  const first = Math.max(0, byRound.length - maxRows)
  const rows = byRound
    .slice(first)
    .map((reach, index) => [
      `${first + index === minRounds ? style.symbols.pointer : ' '} ${first + index}`,
      ...formatReachCells(reach, { ...question, rounds: first + index }, showsFormulas),
    ])
  const head = ['R', ...getReachHeadings(showsFormulas)]
  const verdict =
    minRounds === null
      ? `The probability of reaching every node never rises to ${target}, in any number of rounds.`
      : `It takes ${pluralize(minRounds, 'round')} to reach every ${crashed > 0 ? 'live ' : ''}node with probability ${target}.`
  const rounds = minRounds ?? delivery.byRound.length - 1
  return [
    ...wrapSimple(verdict, style.width).map((line) => style.paint('title', line)),
    '',
    ...wrapSimple(`K = ${fanout}; ${describeAssumptions({ ...question, rounds })}`, style.width),
    '',
    ...renderTable({ head, rows }, style.width, style.paint),
    ...(showsFormulas ? ['', ...wrapSimple(oneSenderBound, style.width)] : []),
    ...renderTrialSummary(trials, delivery.byRound[rounds]?.pAll ?? 0, target, style),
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
