import { UserError } from '../../../common/user-error.ts'
import { didYouMean, findClosestMatches } from '../../../course/track/closest-matches.ts'
import { findAnswer } from '../../../course/track/find-answer.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { requireWorkspace } from '../../../course/workspace/learner.ts'
import { runComparison } from '../../../demos/compare/compare.ts'
import { type Comparison, type ComparisonResult, countRuns } from '../../../demos/compare/comparison.ts'
import { loadComparisons } from '../../../demos/compare/load.ts'
import { compareOwnPrograms, listOwnRows } from '../../../demos/compare/own-programs.ts'
import { listPassedPrograms } from '../../../grading/lesson/programs.ts'
import {
  formatComparisonProgress,
  renderComparison,
  renderComparisonList,
} from '../../../render/pictures/comparison/comparison-text.ts'
import { formatOwnProgress, renderOwnComparison } from '../../../render/pictures/comparison/own-comparison.ts'
import { renderAnswer } from '../../../render/print/answer-text.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { CompareInvocation } from './command.ts'

export async function run(invocation: CompareInvocation): Promise<number> {
  const { options, context } = invocation
  const { seed = 1, json = false } = options
  if (options.mine) return compareMine(invocation)
  const root = findPackageRoot()
  const all = await loadComparisons(root)
  const selected = selectComparisons(all, invocation)
  if (selected.length === 0) {
    context.print(...renderComparisonList(all, context.style))
    context.notify(`\nRun one (takes a few seconds): npx workbench compare ${all[0]?.slug}`)
    context.notify('Run all of them: npx workbench compare --all')
    context.notify('Compare your own programs: npx workbench compare --mine')
    return 0
  }
  const sandbox = openSandbox(context)
  // The status line needs string-width, which would slow down the list.
  const showStatus = (await import('../../printing/status-line.ts')).createStatusLine(context)
  const results: ComparisonResult[] = []
  for (const comparison of selected) {
    const result = await runComparison({
      comparison,
      root,
      seed,
      sandbox,
      onProgress: (progress) => showStatus(`${comparison.slug}: ${formatComparisonProgress(progress)}`),
    }).finally(() => showStatus(''))
    context.signal.throwIfAborted()
    results.push(result)
    if (json) continue
    const separator =
      results.length === 1 ? [] : ['', context.style.symbols.rule.repeat(context.style.width), '']
    const answer = findAnswer({ kind: 'comparison', slug: comparison.slug }, seed)
    context.print(
      ...separator,
      ...renderComparison(result, context.style, renderAnswer(answer, context.style)),
    )
  }
  if (json) context.printJson(results.map(toJson))
  return 0
}

async function compareMine({ args, options, context }: CompareInvocation): Promise<number> {
  if (options.all || args.length > 0)
    throw new UserError('names-and-mine', 'Specify comparisons or --mine, not both.')
  const passed = listPassedPrograms(requireWorkspace(context))
  const { withStatus } = await import('../../printing/with-status.ts')
  const comparison = await withStatus(
    context,
    { activity: 'running', status: formatOwnProgress(undefined) },
    (showStatus) =>
      compareOwnPrograms(passed, openSandbox(context), {
        seed: options.seed,
        onProgress: (progress) => showStatus(formatOwnProgress(progress)),
      }),
  )
  context.signal.throwIfAborted()
  if (listOwnRows(comparison).length === 0)
    throw new UserError(
      'nothing-passed',
      "You haven't passed a broadcast or CRDT task yet. Start with `npx workbench show 1.1`.",
    )
  if (options.json) context.printJson(comparison)
  else context.print(...renderOwnComparison(comparison, context.style))
  return 0
}

/** Without names, selects nothing unless --all or --json is set, because running every comparison is slow. */
function selectComparisons(all: Comparison[], { args, options }: CompareInvocation): Comparison[] {
  if (options.all && args.length > 0)
    throw new UserError('names-and-all', 'Specify comparisons or --all, not both.')
  if (args.length === 0) return options.all || options.json ? all : []
  return [...new Set(args)].map((name) => requireComparison(all, name))
}

function requireComparison(all: Comparison[], name: string): Comparison {
  const query = name.trim().toLowerCase()
  const found = all.find(({ slug }) => slug === query)
  if (found) return found
  const slugs = all.map(({ slug }) => slug)
  const suggestions = findClosestMatches(query, slugs, (slug) => [slug]).slice(0, 1)
  const advice = didYouMean(suggestions, `Choose from ${slugs.join(', ')}.`)
  throw new UserError('unknown-comparison', `Unknown comparison "${name}". ${advice}`)
}

/** Results are means. One is null if any run has no value, such as the convergence time of a run that never converged. */
function toJson({ slug, title, question, seed, contenders, trials, conclusion, paper }: ComparisonResult) {
  return {
    slug,
    title,
    question,
    seed,
    runs: countRuns({ paper }),
    contenders,
    conclusion,
    trials: trials.map(({ name, title, explanation, metrics, rows, estimates, chart }) => ({
      name,
      title,
      explanation,
      metrics: metrics.map(({ id, heading, unit }) => ({ id, heading, unit })),
      results: rows.map((row, index) => ({
        contender: contenders[index]?.name,
        ...Object.fromEntries(metrics.map(({ id }, column) => [id, row[column] ?? null])),
      })),
      estimates: estimates?.map((row, index) => ({
        contender: contenders[index]?.name,
        ...Object.fromEntries(metrics.map(({ id }, column) => [id, row[column]])),
      })),
      chart,
    })),
  }
}
