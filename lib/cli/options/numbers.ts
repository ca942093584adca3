import type { OptionSpec } from './definition.ts'

type NumberSpec = Pick<OptionSpec, 'integer' | 'decimal'>

/** Returns undefined unless the text is a number that the option accepts. A probability may be a percentage. */
export function readNumber(text: string, { integer, decimal }: NumberSpec): number | undefined {
  const range = integer ?? decimal
  // Dividing by 100 would turn 99.9% into 0.9990000000000001.
  const digits = decimal?.max === 1 ? text.replace(/%$/, 'e-2') : text
  const pattern = integer ? /^\d+$/ : /^\d*\.?\d+(e-?\d+)?$/i
  if (!range || !pattern.test(digits)) return undefined
  const number = Number(digits)
  return number >= range.min && number <= range.max ? number : undefined
}

export function describeRange({ integer, decimal }: NumberSpec): string | undefined {
  if (integer) return `an integer from ${integer.min} to ${integer.max}`
  return (
    decimal && `a number from ${decimal.min} to ${decimal.max}${decimal.max === 1 ? ', or a percentage' : ''}`
  )
}
