import { formatFullList, formatMetric } from '../../../grading/checks/format.ts'
import { type ReachCurve, targetProbability } from '../../../theory/reach-curves.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapSimple } from '../../format/simple-line.ts'
import { renderReachChart } from './reach-chart.ts'

/** Asks how fanout scales with cluster size, grades the guess, and charts the answer. */
export function renderFanoutQuiz(
  curves: readonly ReachCurve[],
  guess: number,
  style: RenderOptions,
): string[] {
  const wrapText = (text: string) => wrapSimple(text, style.width)
  const canvas = { ...style, width: Math.min(style.width, 72), height: 15 }
  return [
    ...wrapText(formatQuizQuestion(curves)),
    '',
    ...wrapText(formatQuizAnswer(curves, guess)).map((line) => style.paint('title', line)),
    '',
    ...renderReachChart(curves, 'K', canvas),
    '',
    ...wrapText(logScalingExplanation),
    '',
    ...renderReachChart(curves, 'K - ln N', canvas),
  ]
}

function formatQuizQuestion(curves: readonly ReachCurve[]): string {
  const [smallest, largest] = getExtremes(curves)
  return `Every node that gets a value sends it to K peers, once. With ${formatMetric(smallest.nodes)} nodes, K = ${smallest.minFanout} reaches all of them ${formatMetric(targetProbability * 100)}% of the time. What K do ${formatMetric(largest.nodes)} nodes need?`
}

function formatQuizAnswer(curves: readonly ReachCurve[], guess: number): string {
  const [smallest, largest] = getExtremes(curves)
  const verdict = guess === largest.minFanout ? 'Right' : `Not ${formatMetric(guess)}`
  const middle = curves.slice(1, -1).map(({ nodes, minFanout }) => `${minFanout} for ${formatMetric(nodes)}`)
  const others = formatFullList([`${smallest.minFanout} for ${formatMetric(smallest.nodes)}`, ...middle])
  return `${verdict}: ${formatMetric(largest.nodes)} nodes need K = ${largest.minFanout}, versus ${others}. The curve keeps its shape and moves to the right.`
}

const logScalingExplanation = `Fanout grows with ln N: subtract it, and the curves nearly coincide. Ten times as many nodes need ln 10 = ${formatMetric(Math.LN10)} more peers, at any cluster size.`

function getExtremes(curves: readonly ReachCurve[]): [smallest: ReachCurve, largest: ReachCurve] {
  return [curves.at(0) as ReachCurve, curves.at(-1) as ReachCurve]
}
