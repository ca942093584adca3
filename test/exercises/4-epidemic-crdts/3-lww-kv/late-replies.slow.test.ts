import { expect, it } from 'vitest'
import { isRequiredFailure } from '../../../../lib/grading/evaluate/evaluate.ts'
import { setUpMutants } from '../../../support/mutants.ts'

const loadTask = await setUpMutants()

const store = 'merge(key, { value, ts, node: node.id })'
const reply = "return { type: 'write_ok', ts }"
/** Equal waits would keep the writes in order. */
const postpone = (code: string) =>
  `return new Promise((resolve) => node.after(1000 * node.random(), resolve)).then(() => { ${code} })`

it.each([
  { when: 'at once', code: `${store}; ${postpone(reply)}`, failures: [] },
  {
    when: 'with a timestamp from before the wait',
    code: postpone(`${store}; ${reply}`),
    failures: ['writes-win'],
  },
])('judges a node that replies late, and stores the write $when', async ({ code, failures }) => {
  const { gradeMutant } = await loadTask('4.3')
  const results = await gradeMutant('solution.ts', store, code, 'partition overtaken')
  const failed = results.flatMap(({ findings }) => findings.filter(isRequiredFailure))
  expect([...new Set(failed.map(({ check }) => check.id))]).toEqual(failures)
})
