import stringWidth from 'string-width'
import type { CheckDescription } from '../../../course/track/task-sections.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapIndented } from '../../format/text.ts'

/** A heading across the whole width, for one part of a task: its problem, goal or checks. */
export function renderTaskHeading(title: string, { symbols, paint, width }: RenderOptions): string {
  const label = `${symbols.rule.repeat(2)} ${title} `.trimStart()
  return paint('quiet', label + symbols.rule.repeat(Math.max(0, width - stringWidth(label))))
}

export function renderCheckNames(
  checks: CheckDescription[],
  { symbols, paint, width }: RenderOptions,
): string[] {
  return checks.flatMap(({ name, isStar }) =>
    wrapIndented(`  ${isStar ? paint('star', symbols.noStar) : paint('quiet', symbols.empty)} `, name, width),
  )
}
