import stringWidth from 'string-width'
import type { CheckDescription, TaskSections } from '../../course/track/task-sections.ts'
import type { MarkdownRenderer } from './markdown.ts'
import type { RenderOptions } from './render-options.ts'
import { padEnd, wrapIndented } from './text.ts'

/** What a learner needs to begin: the first layer of a task's text, and what is graded, below it. */
export function renderTaskOverview(
  { overview, checks }: Pick<TaskSections, 'overview' | 'checks'>,
  render: MarkdownRenderer,
  pen: RenderOptions,
): string[] {
  const { symbols, paint, width } = pen
  const title = `${symbols.rule.repeat(2)} What is graded `.trimStart()
  const rule = symbols.rule.repeat(Math.max(0, width - title.length))
  return [...render(overview, pen), paint('quiet', title + rule), ...checkList(checks, pen)]
}

/** In two columns where both have room, the second going on where the first ends. */
function checkList(checks: CheckDescription[], { symbols, paint, width }: RenderOptions): string[] {
  const items = checks.map(({ name, gold }) => ({
    sign: `  ${gold ? paint('gold', symbols.star) : paint('quiet', symbols.empty)} `,
    name,
  }))
  const height = Math.ceil(items.length / 2)
  const lines = items.map(({ sign, name }) => sign + name)
  const [left, right] = [lines.slice(0, height), lines.slice(height)]
  const column = widest(left)
  if (column + widest(right) > width)
    return items.flatMap(({ sign, name }) => wrapIndented(sign, name, width))
  return left.map((line, row) => (row < right.length ? padEnd(line, column) + right[row] : line))
}

function widest(lines: string[]): number {
  return Math.max(0, ...lines.map((line) => stringWidth(line)))
}
