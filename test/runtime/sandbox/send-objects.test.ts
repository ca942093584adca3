import { expect, it } from 'vitest'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { hashBundle } from '../../../lib/runtime/kinds/bundle.ts'
import { listEventLines } from '../../analysis/explain/shown-lines.ts'
import { readProgram } from '../../support/program-files.ts'
import { broadcast, createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

/** `body` runs in n1's handler for one broadcast. n2 logs the `value` of each "data" message. */
async function runHandler(declarations: string, body: string, read = '[]') {
  const source = `${declarations}
    export default (node) => {
      node.on('topology', () => ({ type: 'topology_ok' }))
      node.on('read', () => ({ type: 'read_ok', messages: ${read} }))
      node.on('data', ({ value }) => console.log(JSON.stringify(value), value.constructor.name))
      node.on('broadcast', () => { ${body}; return { type: 'broadcast_ok' } })
    }`
  const [trace] = await harness.run(source, createPlan({ operations: [broadcast(10, 'n1', 7)], until: 100 }))
  return trace
}

it.each(['4.3-entry-class.ts', '1.3-set-tojson.js'])('%s passes', async (name) => {
  const options = await harness.createGradeOptions(name.slice(0, 3), readProgram(name), name)
  expect((await grade(options)).report.verdict).toBe('passed')
})

it.each([
  ['toJSON', '{ toJSON: () => shared }'],
  ['a getter', '{ get list() { return shared.list } }'],
])("%s can't change a message after it's sent", async (_, value) => {
  const trace = await runHandler(
    'const shared = { list: [1] }',
    `node.send('n2', { type: 'data', value: ${value} }); shared.list.push(2)`,
  )
  expect(getLogs(trace)).toEqual(['{"list":[1]} Object'])
})

it('ignores a toJSON on Object.prototype', async () => {
  const trace = await runHandler(
    '',
    `Object.prototype.toJSON = () => 'other'; node.send('n2', { type: 'data', value: [{ n: 1 }] })`,
  )
  expect(getLogs(trace)).toEqual(['[{"n":1}] Array'])
})

it('sees each change of a read that goes through toJSON', async () => {
  const trace = await runHandler(
    'const values = []; const view = Object.assign([], { toJSON: () => values })',
    'values.push(7)',
    'view',
  )
  expect(trace?.events.filter(({ kind }) => kind === 'learn')).toMatchObject([{ node: 'n1', value: 7 }])
})

it.each([
  ['refers to itself', 'class Entry { #ts = 1; static create() { return new Entry() } }', 'Entry.create()'],
  [
    'shadows another',
    'class Entry {}; new Entry()',
    '(() => { class Entry { #ts = 1 }; return new Entry() })()',
  ],
])('names a class that %s as its source does', async (_, declarations, value) => {
  const trace = await runHandler(declarations, `node.send('n2', { type: 'data', value: ${value} })`)
  expect(JSON.stringify(trace?.end)).toContain(
    'value is an instance of Entry, and JSON would leave out its private field #ts',
  )
})

it('shows the handler that sent a private field', async () => {
  const source = `class Box { #value = 1 }
    export default (node) => node.on('echo', () => ({ type: 'echo_ok', echo: new Box() }))`
  const { report } = await grade(await harness.createGradeOptions('0.1', source))
  expect(report.explanation?.events.flatMap(listEventLines)).not.toHaveLength(0)
})

it("keeps a class's own name, and the names of two modules' classes", async () => {
  harness.write('other.ts', 'export class Entry {}')
  const trace = await runHandler(
    `import * as other from './other.ts'
    class Entry { static self = Entry }
    class Entry2 {}
    class _Hidden {}
    class Named { static self = Named; static name = 'chosen' }`,
    'console.log([other.Entry, Entry, Entry2, _Hidden, Named].map(({ name }) => name).join())',
  )
  expect(getLogs(trace)).toEqual(['Entry,Entry,Entry2,_Hidden,chosen'])
})

it('hashes a program without its restored names, as 4.0.0 did for its saved runs', async () => {
  const bundle = await harness.bundle('export default class Entry { static self = Entry }')
  const code = bundle.code.replace(/ static \{ if .*/, '')
  expect(code).not.toBe(bundle.code)
  expect(hashBundle({ kind: 'built', bundle })).toBe(
    hashBundle({ kind: 'built', bundle: { ...bundle, code } }),
  )
})
