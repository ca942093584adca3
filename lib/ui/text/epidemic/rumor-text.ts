import { formatMetric, pluralize } from '../../../grading/checks/format.ts'
import type { RumorConfig, RumorResult } from '../../../theory/epidemic/rumor.ts'
import { computeCounterResidue } from '../../../theory/residue.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrapIndentedSimple } from '../simple-line.ts'
import { renderTable } from '../simple-table.ts'
import { formatSmallProbability } from './probability.ts'
import { renderRoundCurve } from './round-curve.ts'

/** Cycles beyond these are left out of the table, not of the curve. */
const mostCycles = 40

/** A rumor cycle by cycle, and what the paper measures of it. */
export function renderRumor(
  rumor: RumorConfig,
  seed: number,
  course: RumorResult,
  pen: RenderOptions,
): string[] {
  const { informed, interested, residue, traffic, last, average } = course
  const { width, paint } = pen
  const rows = informed
    .slice(0, mostCycles)
    .map((number, cycle) => [formatMetric(cycle), formatMetric(number), formatMetric(interested[cycle] ?? 0)])
  const head = ['cycle', 'informed', 'interested']
  const shape = { ...pen, width: Math.min(width, 72), height: 10, caption: 'nodes informed' }
  const verdict = `${formatMetric(Math.round(residue * rumor.nodes))} of ${pluralize(rumor.nodes, 'node')} never learned it (s = ${formatSmallProbability(residue)}), for ${formatMetric(traffic)} messages a node (m); the last learned in cycle ${last} (t_last), the average one in cycle ${formatMetric(average)} (t_ave).`
  return [
    ...wrapIndentedSimple('', `${formatMetric(rumor.nodes)} nodes; ${rules(rumor)} Seed ${seed}.`, width),
    '',
    ...renderTable({ head, rows }, width, paint),
    '',
    ...renderRoundCurve(informed, rumor.nodes, shape),
    '',
    ...wrapIndentedSimple('', verdict, width).map((line) => paint('title', line)),
    ...(hasFormula(rumor) ? wrapIndentedSimple('', differs(computeCounterResidue(rumor.k)), width) : []),
  ]
}

/** Whether textbooks calculate the residue of such a rumor. */
function hasFormula({ way, when, stop }: RumorConfig): boolean {
  return way === 'push' && when === 'feedback' && stop === 'coin'
}

function rules({ way, when, stop, k }: RumorConfig): string {
  const calls =
    way === 'push'
      ? 'who is interested calls another node in every cycle'
      : 'every node asks another in every cycle'
  const useless = when === 'feedback' ? 'useless call' : 'call'
  const end =
    stop === 'counter'
      ? `after ${pluralize(k, useless)} in a row`
      : `with probability 1/${k} after each ${useless}`
  return `${calls}, and loses interest ${end}.`
}

const differs = (residue: number) =>
  `Textbooks say s = e^(-(k+1)(1-s)), which is ${formatSmallProbability(residue)}. There one call follows another. Here all calls of a cycle come at once, and if several reach a node that does not know, none of them is useless.`
