import type { RenderOptions } from '../render-options.ts'
import { formatStepTimes, getCheckBadge, renderCheckRule } from '../report/check-text.ts'
import { sanitize, wrapIndented } from '../text.ts'
import type { FailureExplanation } from './steps.ts'

/** Renders a failed check with a pointer at the selected step. Omits the rule if the output would exceed `maxLines`. */
export function renderExplanation(
  { check, steps }: FailureExplanation,
  selectedStep: number | undefined,
  style: RenderOptions,
  maxLines: number,
): string[] {
  const { paint, symbols, width } = style
  const rule = check.rule === undefined ? [] : renderCheckRule(check.rule, { paint, width: width - 2 })
  const { glyph, tone } = getCheckBadge(check, symbols)
  const name = wrapIndented(`${paint(tone, glyph)} `, paint('strong', sanitize(check.name)), width)
  const body = [
    ...wrapIndented('  ', sanitize(check.message), width),
    ...(steps.length > 0 ? [''] : []),
    ...steps.flatMap((_, index) => renderExplanationStep({ steps }, index, index === selectedStep, style)),
  ]
  const ruleFits = name.length + rule.length + body.length <= maxLines
  return [...name, ...(ruleFits ? rule.map((line) => `  ${line}`) : []), ...body]
}

/** A step's number is also the key that selects it. */
export function renderExplanationStep(
  { steps }: Pick<FailureExplanation, 'steps'>,
  index: number,
  isSelected: boolean,
  style: RenderOptions,
): string[] {
  const { paint, symbols, width } = style
  const text = sanitize(steps[index]?.text ?? '')
  const lines = wrapIndented(
    `${isSelected ? symbols.pointer : ' '} ${index + 1} ${formatStepTimes(steps)[index]}  `,
    text,
    width,
  )
  return isSelected ? lines.map((line) => paint('strong', line)) : lines
}
