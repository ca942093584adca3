import { setImmediate } from 'node:timers/promises'
import { chiSquareCriticalValue } from '../../grading/checks/statistics/chi-square.ts'
import { createRng } from '../../simulator/random.ts'
import { demersPaper, RumorExperiment, type RumorMetric, rumorMetrics } from '../../theory/epidemic/demers.ts'
import {
  type ComparedTable,
  compareWithPaper,
  type PaperComparison,
} from '../../theory/epidemic/paper-comparison.ts'

const confidence = 0.99
const runsPerAbortCheck = 20

/** Reproduces the three rumor-mongering tables of Demers et al. (1987), with `runs` simulations per row. */
export async function reproduceDemers(runs: number, seed: number, signal: AbortSignal) {
  // A standard normal variable squared is χ² with one degree of freedom.
  const z = Math.sqrt(chiSquareCriticalValue(1, 1 - confidence))
  const tables: ComparedTable[] = []
  for (const { direction, feedbackMode, stopRule, rows } of demersPaper.tables) {
    const variant = { direction, feedbackMode, stopRule }
    const table: ComparedTable = { ...variant, rows: [] }
    for (const [index, paper] of rows.entries()) {
      const k = index + 1
      const rng = createRng(seed, `${direction}/${feedbackMode}/${stopRule}/${k}`)
      const experiment = new RumorExperiment({ nodes: demersPaper.nodes, ...variant, k })
      for (let run = 0; run < runs; run++) {
        experiment.run(rng)
        if (run % runsPerAbortCheck > 0) continue
        await setImmediate()
        signal.throwIfAborted()
      }
      const { stats } = experiment
      const cells = rumorMetrics.map((metric) => [
        metric,
        compareWithPaper(paper[metric], stats[metric], runs, z),
      ])
      table.rows.push({
        k,
        ...(Object.fromEntries(cells) as { [metric in RumorMetric]: PaperComparison }),
      })
    }
    tables.push(table)
  }
  return { nodes: demersPaper.nodes, runs, seed, confidence, tables }
}
