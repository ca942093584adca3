import { formatFullList, formatMetric } from '../../../grading/checks/format.ts'
import { type ReachCurve, targetProbability } from '../../../theory/reach-curves.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrapIndentedSimple } from '../simple-line.ts'
import { renderReachChart } from './reach-chart.ts'

/** The question of how the fanout grows with the number of nodes, the answer to a guess, and both pictures. */
export function renderFanoutQuiz(curves: readonly ReachCurve[], guess: number, pen: RenderOptions): string[] {
  const told = (text: string) => wrapIndentedSimple('', text, pen.width)
  const canvas = { ...pen, height: 14 }
  return [
    ...told(formatQuizQuestion(curves)),
    '',
    ...told(formatQuizAnswer(curves, guess)).map((line) => pen.paint('title', line)),
    '',
    ...renderReachChart(curves, 'K', canvas),
    '',
    ...told(logScalingExplanation),
    '',
    ...renderReachChart(curves, 'K - ln N', canvas),
  ]
}

export function formatQuizQuestion(curves: readonly ReachCurve[]): string {
  const [few, many] = endsOf(curves)
  return `Every node that hears a value tells K others, once. With ${formatMetric(few.nodes)} nodes K = ${few.minFanout} reaches all of them ${formatMetric(targetProbability * 100)} times in 100. Which K does that with ${formatMetric(many.nodes)}?`
}

export function formatQuizAnswer(curves: readonly ReachCurve[], guess: number): string {
  const [few, many] = endsOf(curves)
  const verdict = guess === many.minFanout ? 'Right' : `Not ${formatMetric(guess)}`
  const between = curves.slice(1, -1).map(({ nodes, minFanout }) => `${minFanout} for ${formatMetric(nodes)}`)
  const others = formatFullList([`${few.minFanout} for ${formatMetric(few.nodes)}`, ...between])
  return `${verdict}: ${formatMetric(many.nodes)} nodes need K = ${many.minFanout}, after ${others}. The curve keeps its shape and moves to the right.`
}

/** For where there is no room for more than a line of 40 columns. */
export function formatShortQuizAnswer(curves: readonly ReachCurve[]): string {
  return formatFullList(curves.map(({ nodes, minFanout }) => `${minFanout} for ${formatMetric(nodes)}`))
}

export const logScalingExplanation = `It moves with ln N: take that away, and the curves nearly meet. Ten times as many nodes need ln 10 = ${formatMetric(Math.LN10)} more, however many there are.`

export const shortLogScalingExplanation = `10 times the nodes: ln 10 = ${formatMetric(Math.LN10)} more`

function endsOf(curves: readonly ReachCurve[]): [few: ReachCurve, many: ReachCurve] {
  return [curves.at(0) as ReachCurve, curves.at(-1) as ReachCurve]
}
