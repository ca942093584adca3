import { describe, expect, it } from 'vitest'
import { paintAnsi, paintPlain, shouldUseColor } from '../../../lib/render/format/paint.ts'
import { asciiSymbols, detectSymbols, unicodeSymbols } from '../../../lib/render/format/symbols.ts'

describe('paint', () => {
  it('adds escape codes only in ANSI mode', () => {
    expect(paintAnsi('good', 'yes')).toBe('\u001b[32myes\u001b[39m')
    expect(paintPlain('good', 'yes')).toBe('yes')
  })

  it('leaves an empty string empty', () => {
    expect(paintAnsi('good', '')).toBe('')
  })
})

describe('shouldUseColor', () => {
  it.each([
    [{}, true],
    [{ NO_COLOR: '1' }, false],
    [{ NO_COLOR: '' }, true],
    [{ TERM: 'dumb' }, false],
    [{ FORCE_COLOR: '0' }, false],
    [{ FORCE_COLOR: '1', NO_COLOR: '1' }, true],
  ])('given %o returns %s', (env, expected) => {
    expect(shouldUseColor(env)).toBe(expected)
  })
})

describe('symbols', () => {
  it.each([
    [{}, unicodeSymbols],
    [{ LANG: 'de_DE.UTF-8' }, unicodeSymbols],
    [{ LC_ALL: 'C', LANG: 'en_US.UTF-8' }, asciiSymbols],
    [{ LANG: 'C' }, asciiSymbols],
    [{ TERM: 'linux', LANG: 'en_US.UTF-8' }, asciiSymbols],
  ])('follow terminal and locale %o', (env, symbols) => {
    expect(detectSymbols(env)).toBe(symbols)
  })

  it('include a pure ASCII set', () => {
    expect(JSON.stringify(asciiSymbols)).toMatch(/^[ -~]+$/)
  })
})
