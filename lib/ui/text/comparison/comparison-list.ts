import type { Comparison } from '../../../demos/compare/comparison.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapIndentedSimple, wrapSimple } from '../../format/simple-line.ts'

export function renderComparisonList(
  comparisons: readonly Comparison[],
  { width, paint }: RenderOptions,
): string[] {
  return comparisons.flatMap(({ slug, title, question, contenders, trials }, index) => [
    ...(index === 0 ? [] : ['']),
    ...wrapSimple(`${slug}: ${title}`, width).map((line) => paint('title', line)),
    ...wrapIndentedSimple('  ', question, width),
    ...wrapIndentedSimple('  ', formatSize(contenders.length, trials.length), width).map((line) =>
      paint('quiet', line),
    ),
  ])
}

const formatSize = (programs: number, runs: number) =>
  `${programs} programs, ${runs === 1 ? 'one run' : `${runs} runs`} each.`
