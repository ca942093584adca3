import * as fc from 'fast-check'
import stringWidth from 'string-width'
import { expect, it } from 'vitest'
import { abbreviateLine, abbreviateValue } from '../../lib/common/abbreviate.ts'
import { formatJson, formatObserved, formatRecorded, formatValue } from '../../lib/common/format.ts'
import { sanitize, sanitizeLog } from '../../lib/common/sanitize.ts'
import { formatDifference } from '../../lib/rules/checks/excerpt.ts'
import { formatPrimitive } from '../../lib/runtime/probe/values.ts'

const unit = fc.oneof(
  fc.constantFrom(
    ...'aA1 ,"\\`<…木🎉é\n\t\0\x1b\x7f\x9b\xa0\u200b\u200d\u202e\u2028\ufffd\ud83d',
    'e\u0301',
    '',
    '........',
  ),
  fc.string({ unit: 'binary', maxLength: 1 }),
)
const text = fc.oneof(fc.string({ unit, maxLength: 3 }), fc.string({ unit, maxLength: 150, size: 'max' }))
const twins = fc
  .tuple(text, unit, unit, text)
  .filter(([, a, b]) => a !== b)
  .map(([start, a, b, end]) => [start + a + end, start + b + end])
const width = fc.integer({ min: 5, max: 60 })
const options = { seed: 1, numRuns: 300 }

/** What's left after a terminal, a browser and our renderers have each dropped what they drop. */
const toSeen = (printed: string) =>
  sanitize(Buffer.from(printed).toString())
    .normalize()
    .replace(/[`\p{Cf}]/gu, '')
    .replace(/\s+/g, ' ')

it('prints near-duplicates differently, intact and within any width', async () => {
  const property = fc.property(twins, width, fc.boolean(), (pair, columns, isNested) => {
    const printed = pair.map((value) =>
      abbreviateValue(formatValue(isNested ? { a: [value] } : value), columns),
    )
    expect(printed[0]).not.toBe(printed[1])
    expect(printed.map(toSeen)).toEqual(printed)
    for (const value of printed) expect(stringWidth(value)).toBeLessThanOrEqual(columns)
    expect(new Set(formatDifference(pair[0], pair[1]).map(toSeen)).size).toBe(2)
  })
  await fc.assert(property, options)
})

it('prints JSON that parses to the value', async () => {
  const unpadded = text.filter((value) => !value.includes('........'))
  await fc.assert(
    fc.property(unpadded, (value) => JSON.parse(formatJson(value)) === value),
    options,
  )
})

it('gives a string one checksum in sentences, cells and variables', async () => {
  const property = fc.property(text, width, (middle, columns) => {
    const value = 'a'.repeat(70) + middle
    const forms = [formatValue(value), formatJson(value), formatRecorded(formatPrimitive(value))]
    expect(new Set(forms.map((form) => abbreviateValue(form, columns).slice(-5))).size).toBe(1)
  })
  await fc.assert(property, options)
})

it('shortens the strings of a line first, and never cuts inside a value', () => {
  expect(abbreviateLine(`n1 sent "${'a'.repeat(40)}z" to n2`, 30)).toMatch(/^n1 sent "a+…a+z"#\w{4} to n2$/)
  expect(abbreviateLine(`lacks "${'a'.repeat(40)}"`, 11)).toMatch(/^lacks #\w{4}$/)
  expect(abbreviateLine('{"total_gossip_msgs":70,"lag":1}', 30)).toBe('{"total_gossip_msgs":70,"lag"…')
  expect(abbreviateLine('lacks 1e+21 and more', 8)).toBe('lacks …')
  expect(abbreviateLine('sync [100,200,300]', 13)).toBe('sync [100,…')
  expect(abbreviateLine('sync ["ab","abc"]', 15)).toBe('sync ["ab",…')
  expect(abbreviateValue('[1000,2000,3000,4000,5000]', 25)).toMatch(/^\[1000,2000,…,5000\]#\w{4}$/)
})

it.each([
  ['cart', 'cart = 1'],
  ['', '"" = 1'],
  ['a = b\n', '"a = b\\n" = 1'],
  ['é木🎉', '"é木🎉" = 1'],
])('prints the entry of the key %j', (key, expected) => {
  expect(formatObserved({ value: 'id', record: { key, value: 1 } })).toBe(expected)
})

it("escapes a log's invisible characters, and drops its colors", () => {
  expect(sanitizeLog('\x1b[31mgot\x1b[0m `a\0\u200b`\r\n木\x1b[2J')).toBe(
    'got `a\\u0000\\u200b`\n木\\u001b[2J',
  )
})
