import { formatMetric } from '../../../grading/checks/format.ts'
import {
  formatQuizAnswer,
  formatQuizQuestion,
  formatShortQuizAnswer,
  logScalingExplanation,
  shortLogScalingExplanation,
} from '../../text/epidemic/fanout-quiz.ts'
import { renderReachChart } from '../../text/epidemic/reach-chart.ts'
import { wrap } from '../../text/text.ts'
import type { ScreenLayout } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import type { Guess } from './guess.ts'

/** The question, and after a guess the answer with the curves that show why. */
export function guessScreen(
  guess: Guess,
  { width, body: height, ruled }: ScreenLayout,
  tools: ScreenContext,
): ScreenView {
  const { curves, choices, chosen, across } = guess
  const view = { title: 'How does the fanout grow?', aside: '', info: '' }
  if (chosen === undefined) {
    const options = choices.map((choice, index) => `  ${index + 1}  K = ${formatMetric(choice)}`)
    return { ...view, body: [...wrap(formatQuizQuestion(curves), width), ...(ruled ? [''] : []), ...options] }
  }
  const [told, brief] =
    across === 'K'
      ? [formatQuizAnswer(curves, chosen), `K = ${formatShortQuizAnswer(curves)}`]
      : [logScalingExplanation, shortLogScalingExplanation]
  // Where there is little room, the picture has it.
  const text = ruled ? [...wrap(told, width), ''] : []
  const room = Math.min(tallest, height - text.length)
  const picture = renderReachChart(curves, across, { ...tools, width, height: room })
  const verdict = chosen === curves.at(-1)?.minFanout ? 'right' : `not ${formatMetric(chosen)}`
  return {
    ...view,
    aside: verdict,
    body: [...text, ...picture],
    isScreenReader: [told],
    info: ruled ? '' : brief,
  }
}

/** Higher, and a curve looks like a wall. */
const tallest = 22
