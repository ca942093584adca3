import { expect, it } from 'vitest'
import { insertLoopGuards } from '../../../lib/runtime/program/loop-guards.ts'
import { compileScript } from '../../../lib/runtime/program/script.ts'
import { programScriptName } from '../../../lib/runtime/program/script-names.ts'

const code = `var __program, sum = 0;
for (const peer of [1, 2])
  while (sum < 1e7)
    for (let i = 0; i < 10; i++) sum++;`

it.each([`at ${programScriptName}:4:34`, ''])(
  'throws from the runaway loop, given the stack "%s"',
  (stack) => {
    expect(
      compileScript({ kind: 'node-api', code: insertLoopGuards(code, stack) ?? '' }).runInNewContext(),
    ).toThrow(`at ${programScriptName}:3:3`)
  },
)

it('inserts no guards if the stack is outside every loop', () => {
  expect(insertLoopGuards(code, `at ${programScriptName}:1:5`)).toBeUndefined()
})
