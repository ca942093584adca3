import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { inHandler } from './attacks.ts'
import { Desk } from './desk.ts'

let desk: Desk

beforeAll(async () => {
  desk = await Desk.open()
})
afterAll(() => desk.close())

describe('a right program', () => {
  it.each([
    ['a line for the shell above it', (text: string) => `#!/usr/bin/env node\n${text}`],
    [
      'the same with Windows line ends',
      (text: string) => `#!/usr/bin/env node\n${text}`.replaceAll('\n', '\r\n'),
    ],
    [
      'resources that it disposes of',
      (text: string) =>
        text.replace(
          'seen.add(message)\n',
          'seen.add(message)\n{ using nothing = { [Symbol.dispose]() {} } }\n',
        ),
    ],
    [
      'resources that it disposes of in time',
      (text: string) =>
        `${text}\nasync function end() { await using nothing = { async [Symbol.asyncDispose]() {} } }\nvoid end()\n`,
    ],
  ])('may have %s', async (_what, change) => {
    const program = change(desk.solution)
    expect(program).not.toBe(desk.solution)
    const { report } = await desk.grade(program)
    expect([report.verdict, report.problem]).toEqual(['passed', ''])
  })
})

describe('what only the engine refuses', () => {
  const module = (nasty: string) => inHandler(nasty).replace('export default', 'module.exports =')

  it.each([
    [
      'a regular expression without an end',
      inHandler('/(/.test("")'),
      '7:5: Invalid regular expression: /(/: Unterminated group.',
    ],
    [
      'one that is never reached',
      inHandler('return () => /[b-a]/'),
      '7:18: Invalid regular expression: /[b-a]/: Range out of order in character class.',
    ],
    ['a with statement', module('with ({}) {}'), '7:5: Strict mode code may not include a with statement.'],
    [
      'a parameter that is there twice',
      module('(function (a, a) {})'),
      '7:19: Duplicate parameter name not allowed in this context.',
    ],
  ])('is told with its place: %s', async (_what, program, sentence) => {
    const { report } = await desk.grade(program)
    expect([report.verdict, report.problem]).toEqual(['build-error', `attack.ts:${sentence}`])
    expect(report.frame).toContain('> 7 |')
  })
})

describe('what the bundler would leave for later', () => {
  it.each([
    [
      'an address that is imported',
      'import "https://example.org/all.js"',
      '1:8: "https://example.org/all.js" does not exist here.',
    ],
    [
      'one that is imported as the program runs',
      'import("//example.org/all.js")',
      '1:8: "//example.org/all.js" does not exist here.',
    ],
    ['await outside of all functions', 'await null', '1:1: await stands outside of all functions,'],
  ])('is told with its place: %s', async (_what, line, beginning) => {
    const { report } = await desk.grade(`${line}\n${desk.solution}`)
    expect(report.verdict).toBe('build-error')
    expect(report.problem.slice(0, beginning.length + 10)).toBe(`attack.ts:${beginning}`)
  })
})
