import { findClosestMatches } from '../../course/track/closest-matches.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { runComparison } from '../../demos/compare/compare.ts'
import type { Comparison, ComparisonResult } from '../../demos/compare/comparison.ts'
import { loadComparisons } from '../../demos/compare/load.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderComparisonList } from '../../ui/text/comparison/comparison-list.ts'
import { renderComparison } from '../../ui/text/comparison/comparison-text.ts'
import type { Invocation } from '../command.ts'
import { didYouMean } from '../did-you-mean.ts'
import { openSandbox } from '../open-sandbox.ts'

/** Unless another is asked for. */
const usualSeed = 1

export async function run(call: Invocation): Promise<number> {
  const { options, context } = call
  const { seed = usualSeed, json = false } = options
  const root = findPackageRoot()
  const all = await loadComparisons(root)
  const wanted = wantedOf(all, call)
  if (wanted.length === 0) {
    context.print(...renderComparisonList(all, context.style))
    context.notify(howToGoOn(all))
    return 0
  }
  const sandbox = openSandbox(context)
  const entries: ComparisonResult[] = []
  for (const comparison of wanted) {
    const compared = await runComparison({ comparison, root, seed, sandbox })
    context.signal.throwIfAborted()
    entries.push(compared)
    if (json) continue
    const between =
      entries.length === 1 ? [] : ['', context.style.symbols.rule.repeat(context.style.width), '']
    context.print(...between, ...renderComparison(compared, context.style))
  }
  if (json) context.print(JSON.stringify(entries.map(entryOf), null, 2))
  return 0
}

/** None when none was asked for: all take a while. A program that asks has no use for a list of names. */
function wantedOf(all: Comparison[], { args, options }: Invocation): Comparison[] {
  if (options.all && args.length > 0) throw new UserError('names-and-all', namesAndAll)
  if (args.length === 0) return options.all || options.json ? all : []
  return [...new Set(args)].map((name) => named(all, name))
}

function named(all: Comparison[], name: string): Comparison {
  const asked = name.trim().toLowerCase()
  const found = all.find(({ slug }) => slug === asked)
  if (found === undefined) throw new UserError('unknown-comparison', unknown(name, asked, all))
  return found
}

/** What `--json` prints of a comparison: figures by their names, null where it never came to that. */
function entryOf({ slug, title, question, seed, contenders, trials }: ComparisonResult) {
  return {
    ...{ slug, title, question, seed, contenders },
    trials: trials.map(({ name, title: story, metrics, rows, chart }) => ({
      ...{ name, title: story },
      figures: metrics.map(({ id, head, unit }) => ({ id, head, unit })),
      results: rows.map((row, index) => ({
        contender: contenders[index]?.name,
        ...Object.fromEntries(metrics.map(({ id }, column) => [id, row[column] ?? null])),
      })),
      ...(chart === undefined ? {} : { chart }),
    })),
  }
}

const namesAndAll = 'Name comparisons or say --all, not both.'
const howToGoOn = ([first]: Comparison[]) => `
Measure one, which takes a few seconds: npx workbench compare ${first?.slug}
Measure them all, one after the other: npx workbench compare --all`

function unknown(name: string, asked: string, all: Comparison[]): string {
  const slugs = all.map(({ slug }) => slug)
  const near = findClosestMatches(asked, slugs, (slug) => [slug]).slice(0, 1)
  return `There is no comparison "${name}". ${didYouMean(near, `There are ${slugs.join(', ')}.`)}`
}
