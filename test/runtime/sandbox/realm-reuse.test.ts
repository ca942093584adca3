import { expect, it } from 'vitest'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

function buildProgram(snippet: string): string {
  return `export default function (node: any) {
  node.on('read', () => ({ type: 'read_ok', messages: [] }))
  ;${snippet}
}
`
}

// Each snippet logs some realm state and modifies it. All runs share one runner, which reuses its realms.
it.each([
  [
    'a property of Math, set once',
    `(Math as any).leak ??= node.id + node.random(); node.log((Math as any).leak)`,
  ],
  ['a property of Math, counted', `const M: any = Math; M.leak = (M.leak ?? 0) + 1; node.log(M.leak)`],
  ['a property of Math, added to', `(Math as any).leak += 1; node.log((Math as any).leak)`],
  ['a property of Math, incremented', `(Math as any).leak++; node.log((Math as any).leak)`],
  [
    'a property of Object.prototype, set through "__proto__"',
    `const object: any = {}; node.log(object.leak); object['__proto__'].leak = node.random()`,
  ],
  [
    'a property of Object.prototype.toString',
    `const object: any = {}; node.log(object['toString'].leak); object['toString'].leak = node.random()`,
  ],
  [
    'a getter that returns the original value',
    `const { at } = []; node.log(typeof Object.getOwnPropertyDescriptor(Array.prototype, 'at')?.get)
  Object.defineProperty(Array.prototype, 'at', { get: () => at, configurable: true })`,
  ],
  ['a frozen prototype', `node.log(Object.isFrozen(Set.prototype)); Object.freeze(Set.prototype)`],
  [
    'a replaced prototype',
    `node.log((Math as any).leak); Object.setPrototypeOf(Math, { __proto__: Object.prototype, leak: 1 })`,
  ],
  ['a property of JSON, by destructuring', `node.log((JSON as any).leak); [(JSON as any).leak] = [1]`],
  ['a property of a constructor', `node.log((Set as any).leak); for ((Set as any).leak of [1, 2]);`],
  ['a deleted built-in', `node.log(typeof Array.isArray); delete (Array as any).isArray;`],
  ['an array method', `const list: any = [].includes; list.leak = (list.leak ?? 0) + 1; node.log(list.leak)`],
  ['a string method', `const { at }: any = ''; at.leak = (at.leak ?? 0) + 1; node.log(at.leak)`],
  ['a number method', `const f: any = (5).toFixed; f.leak = (f.leak ?? 0) + 1; node.log(f.leak)`],
  [
    'a function in an object',
    `const holder: any = { parse: JSON.parse }; holder.parse.leak = (holder.parse.leak ?? 0) + 1; node.log(holder.parse.leak)`,
  ],
  [
    'a function in an array',
    `const holder: any = [Math.max]; holder[0].leak = (holder[0].leak ?? 0) + 1; node.log(holder[0].leak)`,
  ],
  ['an aliased function', `const { max }: any = Math; max.leak = (max.leak ?? 0) + 1; node.log(max.leak)`],
  ['a polyfilled global', `const T: any = TextEncoder; T.leak = (T.leak ?? 0) + 1; node.log(T.leak)`],
  ['structuredClone', `const f: any = structuredClone; f.leak = (f.leak ?? 0) + 1; node.log(f.leak)`],
  ['encodeURIComponent', `const f: any = encodeURIComponent; f.leak = (f.leak ?? 0) + 1; node.log(f.leak)`],
  ['an iterator', `const f: any = [].values().next; f.leak = (f.leak ?? 0) + 1; node.log(f.leak)`],
  [
    'RegExp.lastMatch',
    `node.log((RegExp as any).lastMatch, (RegExp as any)['$1']); /(l)eak/.test('leak ' + node.random())`,
  ],
  [
    'a write between strings that look like comment delimiters',
    `const strings = ['a/*']; (Math as any).leak ??= node.random(); node.log((Math as any).leak); strings.push('*/b')`,
  ],
  ['a computed key', `const f: any = ([] as any)['some']; f.leak = (f.leak ?? 0) + 1; node.log(f.leak)`],
  [
    'a built-in superclass',
    `class Mine extends Set { static count = 0 }; (Mine as any).__proto__.leak ??= node.random(); node.log((Set as any).leak)`,
  ],
])("doesn't leak state to later runs or programs through %s", async (_name, snippet) => {
  const traces = await harness.run(buildProgram(snippet), createPlan(), createPlan(), createPlan({ seed: 1 }))
  const logs = traces.map(getLogs)
  expect(logs[0]).toHaveLength(2)
  expect(logs[1]).toEqual(logs[0])
  expect(logs[2]).toEqual(logs[0])
  const [other] = await harness.run(
    buildProgram(
      `node.log((Math as any).leak, (JSON as any).leak, typeof Array.isArray, (JSON.parse as any).leak)`,
    ),
    createPlan(),
  )
  expect(getLogs(other)).toEqual(Array(2).fill('undefined undefined function undefined'))
})
