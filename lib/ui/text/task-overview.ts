import stringWidth from 'string-width'
import type { CheckDescription, TaskSections } from '../../course/track/task-sections.ts'
import type { MarkdownRenderer } from './markdown.ts'
import type { RenderOptions } from './render-options.ts'
import { padEnd, wrapIndented } from './text.ts'

/** The task's overview section, followed by its checks. */
export function renderTaskOverview(
  { overview, checks }: Pick<TaskSections, 'overview' | 'checks'>,
  render: MarkdownRenderer,
  style: RenderOptions,
): string[] {
  const { symbols, paint, width } = style
  const title = `${symbols.rule.repeat(2)} Checks (${symbols.star} optional) `.trimStart()
  const rule = symbols.rule.repeat(Math.max(0, width - title.length))
  return [...render(overview, style), paint('quiet', title + rule), ...renderChecks(checks, style)]
}

/** Uses two columns if they fit. */
function renderChecks(checks: CheckDescription[], { symbols, paint, width }: RenderOptions): string[] {
  const items = checks.map(({ name, gold }) => ({
    prefix: `  ${gold ? paint('gold', symbols.star) : paint('quiet', symbols.empty)} `,
    name,
  }))
  const height = Math.ceil(items.length / 2)
  const lines = items.map(({ prefix, name }) => prefix + name)
  const [left, right] = [lines.slice(0, height), lines.slice(height)]
  const leftWidth = maxWidth(left)
  if (leftWidth + maxWidth(right) > width)
    return items.flatMap(({ prefix, name }) => wrapIndented(prefix, name, width))
  return left.map((line, row) => (row < right.length ? padEnd(line, leftWidth) + right[row] : line))
}

function maxWidth(lines: string[]): number {
  return Math.max(0, ...lines.map((line) => stringWidth(line)))
}
