import { setImmediate } from 'node:timers/promises'
import { chiSquareCriticalValue } from '../grading/checks/statistics/chi-square-critical-value.ts'
import { createRng } from '../simulator/random.ts'
import { demersPaper, RumorExperiment, type RumorMetric, rumorMetrics } from '../theory/epidemic/demers.ts'
import {
  assumedPaperRuns,
  type ComparedTable,
  compareWithPaper,
  type PaperComparison,
} from '../theory/epidemic/paper-comparison.ts'
import type { CliContext } from './context.ts'

const confidence = 0.99
/** Runs between two looks at whether somebody has interrupted. */
const stride = 20

/** Prints the three tables of Demers et al. beside those of `runs` runs a row. */
export async function reproduceDemers(
  runs: number,
  seed: number,
  json: boolean,
  context: CliContext,
): Promise<void> {
  const rows = demersPaper.tables.reduce((sum, table) => sum + table.rows.length, 0)
  context.notify(simulating(rows, runs))
  // A standard normal variable squared is χ² with one degree of freedom.
  const z = Math.sqrt(chiSquareCriticalValue(1, 1 - confidence))
  const tables: ComparedTable[] = []
  for (const { way, when, stop, rows } of demersPaper.tables) {
    const reproduced: ComparedTable = { way, when, stop, rows: [] }
    for (const [index, paper] of rows.entries()) {
      const k = index + 1
      const random = createRng(seed, `${way}/${when}/${stop}/${k}`)
      const repeated = new RumorExperiment({ nodes: demersPaper.nodes, way, when, stop, k })
      for (let run = 0; run < runs; run++) {
        repeated.run(random)
        if (run % stride > 0) continue
        await setImmediate()
        context.signal.throwIfAborted()
      }
      const { stats } = repeated
      const cells = rumorMetrics.map((measure) => [
        measure,
        compareWithPaper(paper[measure], stats[measure], runs, z),
      ])
      reproduced.rows.push({
        k,
        ...(Object.fromEntries(cells) as { [measure in RumorMetric]: PaperComparison }),
      })
    }
    tables.push(reproduced)
  }
  if (json) {
    const { nodes } = demersPaper
    context.print(JSON.stringify({ paper: 'demers', nodes, runs, seed, confidence, tables }, null, 2))
    return
  }
  const { renderDemersTables } = await import('../ui/text/epidemic/demers-text.ts')
  context.print(
    ...renderDemersTables(
      { nodes: demersPaper.nodes, runs, assumedRuns: assumedPaperRuns, confidence, tables },
      context.style,
    ),
  )
}

const simulating = (rows: number, runs: number) =>
  `Simulating ${rows} rows of ${runs} runs each; --trials takes more or fewer.`
