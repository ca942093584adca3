// Reads a value that was typed into the calculator, on the command line or in the form.

import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { findPackageRoot } from '../../course/track/root.ts'

/** A duration's range is in milliseconds. Counts and durations are whole numbers. The caller reads `keyword`. */
export type QuantitySpec = {
  kind: 'count' | 'probability' | 'duration'
  min: number
  max: number
  keyword?: string
}

/** `equation` shows the value that a formula gave, such as "2^10 = 1024". */
type QuantityReading =
  { kind: 'valid'; value: number; equation?: string } | { kind: 'invalid'; reason: string }

/** Each unit is a power of ten. Moving the exponent is exact, but 99.9 ÷ 100 is 0.9990000000000001. */
const unitExponents: Record<QuantitySpec['kind'], Record<string, number>> = {
  count: { '': 0 },
  probability: { '': 0, '%': -2 },
  duration: { '': 0, ms: 0, s: 3 },
}

const literalPattern = /^(-?[\d,.]+)(?:e([+-]?\d+))? *(%|ms|s)?$/i
const thousandsPattern = /^[1-9]\d*(,\d{3})+$/

/**
 * Reads a number, such as 1e6, 99.9% or 2s, or a formula in which N is `nodes`. Only a formula returns a promise,
 * because it has to load the parser.
 */
export function readQuantity(
  text: string,
  quantity: QuantitySpec,
  nodes?: number,
): QuantityReading | Promise<QuantityReading> {
  const literal = literalPattern.exec(text.trim())
  if (literal === null) return readFormula(text, quantity, nodes)
  const [, digits = '', exponent = 0, unit = ''] = literal
  const mantissa = thousandsPattern.test(digits) ? digits.replaceAll(',', '') : digits
  const unitExponent = unitExponents[quantity.kind][unit] ?? Number.NaN
  const value = Number(`${mantissa}e${Number(exponent) + unitExponent}`)
  const wasRoundedToOne = value === 1 && digits.includes('9')
  if (quantity.kind === 'probability' && wasRoundedToOne) return tooCloseToOne
  if (isAllowed(value, quantity)) return { kind: 'valid', value }
  const mayBePercentage = quantity.kind === 'probability' && unit === '' && isAllowed(value / 100, quantity)
  const advice = mayBePercentage ? ' End a percentage with %.' : ''
  return { kind: 'invalid', reason: `Expected ${describeQuantity(quantity)}.${advice}` }
}

async function readFormula(text: string, quantity: QuantitySpec, nodes?: number): Promise<QuantityReading> {
  const bundle = pathToFileURL(path.join(findPackageRoot(), 'dist', 'evaluate-formula.js'))
  const { evaluateFormula }: typeof import('./evaluate-formula.ts') = await import(bundle.href)
  const result = evaluateFormula(text, nodes)
  const expected = `Expected ${describeQuantity(quantity)}.`
  if (result.kind === 'invalid') return { kind: 'invalid', reason: `${result.reason} ${expected}` }
  const { value } = result
  if (quantity.kind === 'probability' && value === 1) return tooCloseToOne
  if (isAllowed(value, quantity)) return { kind: 'valid', value, equation: `${text} = ${value}` }
  const advice = isInRange(value, quantity) ? 'Round it with ceil() or floor().' : expected
  return { kind: 'invalid', reason: `It gives ${value}. ${advice}` }
}

/** Floating point rounds 1 - 1e-17 to 1, but certainty needs a far larger fanout than any probability below it. */
const tooCloseToOne: QuantityReading = {
  kind: 'invalid',
  reason: "The calculator can't tell it apart from 1. Use a probability with at most 15 decimal places.",
}

const isInRange = (value: number, { min, max }: QuantitySpec) => value >= min && value <= max

function isAllowed(value: number, quantity: QuantitySpec): boolean {
  return isInRange(value, quantity) && (quantity.kind === 'probability' || Number.isInteger(value))
}

function describeQuantity({ kind, min, max, keyword }: QuantitySpec): string {
  const nouns = { count: 'an integer', probability: 'a probability', duration: 'whole milliseconds' }
  const range = `${nouns[kind]} from ${min} to ${max}`
  if (kind === 'duration') return `${range}, such as 200ms or 2s`
  return keyword ? `${range}, or ${keyword}` : range
}
