import { expect, it } from 'vitest'
import { quoteForShell } from '../../lib/common/quote-for-shell.ts'

it.each([
  ['linux', 'in/ada.ts', 'in/ada.ts'],
  ['linux', "ada's node.ts", "'ada'\\''s node.ts'"],
  ['win32', 'ada.ts', 'ada.ts'],
  ['win32', 'in\\ada.ts', '"in\\ada.ts"'],
  ['win32', "ada's node.ts", '"ada\'s node.ts"'],
] as const)('on %s, quotes %s as %s', (platform, path, expected) => {
  expect(quoteForShell(path, platform)).toBe(expected)
})
