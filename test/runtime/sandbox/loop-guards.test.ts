import { expect, it } from 'vitest'
import { insertLoopGuards } from '../../../lib/runtime/sandbox/loop-guards.ts'
import { compileScript } from '../../../lib/runtime/sandbox/script.ts'
import { programScriptName } from '../../../lib/runtime/sandbox/script-names.ts'

const code = `var __program, sum = 0;
for (const peer of [1, 2])
  while (sum < 1e7)
    for (let i = 0; i < 10; i++) sum++;`

it.each([`at ${programScriptName}:4:34`, ''])(
  'the loop that goes on and on throws, given the stack "%s"',
  (stack) => {
    expect(compileScript(insertLoopGuards(code, stack) ?? '').runInNewContext()).toThrow(
      `at ${programScriptName}:3:3`,
    )
  },
)

it('no loop is blamed for a program that was seen outside them all', () => {
  expect(insertLoopGuards(code, `at ${programScriptName}:1:5`)).toBeUndefined()
})
