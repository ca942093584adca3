import { expect, it } from 'vitest'
import { programFile } from '../../lib/sandbox/files.ts'
import { withLoopGuards } from '../../lib/sandbox/loop-guards.ts'
import { scriptOf } from '../../lib/sandbox/script.ts'

const code = `var __program, sum = 0;
for (const peer of [1, 2])
  while (sum < 1e7)
    for (let i = 0; i < 10; i++) sum++;`

it.each([`at ${programFile}:4:34`, ''])(
  'the loop that goes on and on throws, given the stack "%s"',
  (stack) => {
    expect(scriptOf(withLoopGuards(code, stack) ?? '').runInNewContext()).toThrow(`at ${programFile}:3:3`)
  },
)

it('no loop is blamed for a program that was seen outside them all', () => {
  expect(withLoopGuards(code, `at ${programFile}:1:5`)).toBeUndefined()
})
