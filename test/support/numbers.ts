// Tests state a text's numbers as a claim, such as `100 nodes, ${depth} edges deep`. Only the numbers, their units and
// their order are compared. A claim's other words are for its reader, so the text can be reworded.
import { expect } from 'vitest'

const inDigits = /\d+(?:[.,]\d+)*[\p{L}\p{N}]*(?:%| (?:ms|s|bytes|MB|million)\b)?/u
/** "One" is left out, because it's usually not a quantity. */
const inWords = /\b(?:zero|two|three|four|fourth|five|six|seven|million)\b/
const anyNumber = new RegExp(`${inDigits.source}|${inWords.source}`, 'giu')

export const hasDigits = (number: string) => /\d/.test(number)

/** The numbers in Markdown, with their units. Skips code and link addresses. */
export function listNumbers(markdown: string): string[] {
  const prose = markdown.replace(/(`+)[^`]*\1|\]\([^)]*\)/g, '…').replace(/\s+/g, ' ')
  return prose.toLowerCase().match(anyNumber) ?? []
}

/** Asserts that the text has the claim's numbers in a row. Only those in digits count. */
export function expectNumbers(markdown: string, claim: string): void {
  const format = (text: string) => `| ${listNumbers(text).filter(hasDigits).join(' | ')} |`
  expect(claim).not.toMatch(/undefined|null|NaN/)
  expect(format(markdown), claim).toContain(format(claim))
}
