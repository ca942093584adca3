import { formatMetric, pluralize } from '../../../grading/checks/format.ts'
import type { RumorConfig, RumorResult } from '../../../theory/epidemic/rumor.ts'
import { computeRumorResidue } from '../../../theory/residue.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapSimple } from '../../format/simple-line.ts'
import { renderTable } from '../../format/simple-table.ts'
import { renderRoundCurve } from '../chart/round-curve.ts'
import { formatSmallProbability } from './format.ts'

/** Limits the table only. The curve shows every cycle. */
const maxRows = 40

/** Shows a rumor cycle by cycle, with the metrics from Demers et al. */
export function renderRumor(
  rumor: RumorConfig,
  seed: number,
  result: RumorResult,
  style: RenderOptions,
): string[] {
  const { informed, spreading, residue, traffic, maxDelay, meanDelay } = result
  const { width, paint } = style
  const rows = informed
    .slice(0, maxRows)
    .map((count, cycle) => [formatMetric(cycle), formatMetric(count), formatMetric(spreading[cycle] ?? 0)])
  const head = ['cycle', 'informed', 'interested']
  const verdict = `${formatMetric(Math.round(residue * rumor.nodes))} of ${pluralize(rumor.nodes, 'node')} never learned it (s = ${formatSmallProbability(residue)}), for ${formatMetric(traffic)} messages per node (m); the last learned in cycle ${maxDelay} (t_last), the average one in cycle ${formatMetric(meanDelay)} (t_ave).`
  return [
    ...wrapSimple(`${formatMetric(rumor.nodes)} nodes; ${describeRules(rumor)} Seed ${seed}.`, width),
    '',
    ...renderTable({ head, rows }, width, paint),
    '',
    ...renderRoundCurve(informed, rumor.nodes, style),
    '',
    ...wrapSimple(verdict, width).map((line) => paint('title', line)),
    ...(hasFormula(rumor) ? wrapSimple(formatTextbookNote(computeRumorResidue(rumor.k)), width) : []),
  ]
}

/** Whether the textbook residue formula applies. */
function hasFormula({ direction, feedbackMode, stopRule: stopCondition }: RumorConfig): boolean {
  return direction === 'push' && feedbackMode === 'feedback' && stopCondition === 'coin'
}

function describeRules({ direction, feedbackMode, stopRule, k }: RumorConfig): string {
  const calls =
    direction === 'push'
      ? 'each interested node calls another node in every cycle'
      : 'every node pulls from another in every cycle'
  const countedCall = feedbackMode === 'feedback' ? 'useless call' : 'call'
  const stopCondition =
    stopRule === 'counter'
      ? `after ${pluralize(k, countedCall)} in a row`
      : `with probability 1/${k} after each ${countedCall}`
  return `${calls}, and loses interest ${stopCondition}.`
}

const formatTextbookNote = (residue: number) =>
  `Textbooks say s = e^(-(k+1)(1-s)), which is ${formatSmallProbability(residue)}. That assumes sequential calls. Here the calls in a cycle are simultaneous, so all that reach an uninformed node count as useful.`
