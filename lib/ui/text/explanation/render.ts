import type { RenderOptions } from '../render-options.ts'
import { getCheckBadge, renderCheckRule } from '../report/check-text.ts'
import { sanitize, wrapIndented } from '../text.ts'
import type { FailureExplanation } from './steps.ts'

/**
 * The failed check, its rule, what it found, and the steps that led there; the one that is `told` has a pointer. In more
 * than `most` lines the rule is left out.
 */
export function renderExplanation(
  { check, steps }: FailureExplanation,
  told: number | undefined,
  pen: RenderOptions,
  most: number,
): string[] {
  const { paint, symbols, width } = pen
  const rule = check.rule === undefined ? [] : renderCheckRule(check.rule, { paint, width: width - 2 })
  const { glyph, tone } = getCheckBadge(check, symbols)
  const name = wrapIndented(`${paint(tone, glyph)} `, paint('strong', sanitize(check.name)), width)
  const rest = [
    ...wrapIndented('  ', sanitize(check.message), width),
    ...(steps.length > 0 ? [''] : []),
    ...steps.flatMap((_, index) => renderExplanationStep({ steps }, index, index === told, pen)),
  ]
  const isShort = name.length + rule.length + rest.length <= most
  return [...name, ...(isShort ? rule.map((line) => `  ${line}`) : []), ...rest]
}

/** One step, with its number: the key that goes to it. */
export function renderExplanationStep(
  { steps }: Pick<FailureExplanation, 'steps'>,
  index: number,
  isTold: boolean,
  pen: RenderOptions,
): string[] {
  const { paint, symbols, width } = pen
  const text = sanitize(steps[index]?.text ?? '')
  const lines = wrapIndented(`${isTold ? symbols.pointer : ' '} ${index + 1} `, text, width)
  return isTold ? lines.map((line) => paint('strong', line)) : lines
}
