import { describe, expect, it } from 'vitest'
import { atLine, inHandler } from './attacks.ts'
import { setUpHarness } from './harness.ts'

const harness = await setUpHarness()

describe('a correct program', () => {
  it.each<[string, (text: string) => string]>([
    ['a byte order mark', (text) => `\ufeff${text}`],
    ['CRLF line endings', (text) => text.replaceAll('\n', '\r\n')],
    ['a shebang', (text) => `#!/usr/bin/env node\n${text}`],
    ['a shebang and CRLF line endings', (text) => `#!/usr/bin/env node\n${text}`.replaceAll('\n', '\r\n')],
    [
      'a `using` declaration',
      (text) =>
        text.replace(
          'seen.add(message)\n',
          'seen.add(message)\n{ using nothing = { [Symbol.dispose]() {} } }\n',
        ),
    ],
    [
      'an `await using` declaration',
      (text) =>
        `${text}\nasync function end() { await using nothing = { async [Symbol.asyncDispose]() {} } }\nvoid end()\n`,
    ],
  ])('may have %s', async (_name, transform) => {
    const program = transform(harness.solution)
    expect(program).not.toBe(harness.solution)
    await harness.expectPass(program)
  })
})

describe('syntax that esbuild accepts but V8 rejects', () => {
  const inCommonJs = (snippet: string) => inHandler(snippet).replace('export default', 'module.exports =')

  it.each([
    ['an invalid regular expression', inHandler('/(/.test("")'), 5, 'Unterminated group'],
    ['an invalid regular expression in dead code', inHandler('return () => /[b-a]/'), 18, 'out of order'],
    ['a with statement', inCommonJs('with ({}) {}'), 5, 'may not include a with statement'],
    ['a duplicate parameter', inCommonJs('(function (a, a) {})'), 19, 'Duplicate parameter name'],
  ])('reports the location of %s', async (_name, program, column, v8Message) => {
    const { report, failure } = await harness.grade(program)
    expect(report.verdict).toBe('build-error')
    expect(failure).toMatchObject({ ...atLine(7, column), message: expect.stringContaining(v8Message) })
    expect(report.frame).toContain('> 7 |')
  })
})

describe('unsupported module features', () => {
  it.each([
    ['import "https://example.org/all.js"', 8, { unresolvedImport: 'https://example.org/all.js' }],
    ['import("//example.org/all.js")', 8, { unresolvedImport: '//example.org/all.js' }],
    ['await null', 1, { message: expect.stringMatching(/await.*export/) }],
  ])('reports the location of %s', async (line, column, expected) => {
    const { report, failure } = await harness.grade(`${line}\n${harness.solution}`)
    expect(report.verdict).toBe('build-error')
    expect(failure).toMatchObject({ ...atLine(1, column), ...expected })
  })
})
