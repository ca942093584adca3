// Runs the comparisons on many seeds, and prints each column's means and ranges, to read the explanations against. Fails if
// a table's ranking isn't the typical one.
// Usage: npm run compare-seeds -- [--seeds 20] [comparison…]

import { availableParallelism } from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { mean } from '../../lib/common/collections.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { runComparison } from '../../lib/demos/compare/compare.ts'
import type { ComparisonResult } from '../../lib/demos/compare/comparison.ts'
import { loadComparisons } from '../../lib/demos/compare/load.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'

/** Two designs are clearly apart if one's mean is this many times the other's. */
const clearRatio = 1.1
/** They may then swap places on this share of the seeds, but not on the default one. */
const maxSwapShare = 0.05

/** One design's figure on each seed, starting with the default. "Never" is Infinity. */
type Column = { name: string; figures: number[] }[]

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '20' } },
})
const seeds = Number(values.seeds)
if (!Number.isSafeInteger(seeds) || seeds < 1) throw new Error('--seeds must be a positive integer.')

const root = findPackageRoot()
const comparisons = await loadComparisons(root)
const unknown = positionals.find((name) => !comparisons.some(({ slug }) => slug === name))
if (unknown !== undefined) throw new Error(`There is no comparison "${unknown}".`)

const sandbox = new Sandbox(path.join(root, 'dist'), Math.min(availableParallelism(), 4))
try {
  for (const comparison of comparisons) {
    if (positionals.length > 0 && !positionals.includes(comparison.slug)) continue
    const results: ComparisonResult[] = []
    for (let seed = 1; seed <= seeds; seed++)
      results.push(await runComparison({ comparison, root, seed, sandbox }))
    for (const [trial, { name, metrics }] of comparison.trials.entries())
      for (const [metric, { heading }] of metrics.entries()) {
        const column = comparison.contenders.map((contender, row) => ({
          name: contender.name,
          figures: results.map(({ trials }) => trials[trial]?.rows[row]?.[metric] ?? Infinity),
        }))
        printColumn(`${comparison.slug}, ${name}, ${heading}`, column)
      }
  }
} finally {
  sandbox.close()
}

function printColumn(title: string, column: Column): void {
  const format = (figure: number) => (figure === Infinity ? 'never' : Number(figure.toPrecision(3)))
  const summaries = column.map(
    ({ name, figures }) =>
      `${name} ${format(mean(figures))} (${format(Math.min(...figures))} to ${format(Math.max(...figures))})`,
  )
  process.stdout.write(`${title}: ${summaries.join(', ')}\n`)
  for (const low of column)
    for (const high of column.filter(({ figures }) => mean(figures) > clearRatio * mean(low.figures))) {
      const isSwapped = low.figures.map((figure, index) => figure > Number(high.figures[index]))
      const swaps = isSwapped.filter(Boolean).length
      if (swaps === 0) continue
      const isUnstable = isSwapped[0] || swaps > maxSwapShare * seeds
      if (isUnstable) process.exitCode = 1
      const where = `${swaps} of ${seeds} seeds${isSwapped[0] ? ', including the default' : ''}`
      process.stdout.write(
        `  ${isUnstable ? 'UNSTABLE' : 'rare'}: ${low.name} is usually below ${high.name}, but above it on ${where}.\n`,
      )
    }
}
