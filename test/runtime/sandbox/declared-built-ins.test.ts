import { join } from 'node:path'
import { API, SymbolFlags, type Type } from 'typescript/sync'
import { expect, it, onTestFinished } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { createWorkspace } from '../../../lib/course/workspace/create.ts'
import { futureFunctionNames, hiddenStandardGlobalNames } from '../../../lib/runtime/program/node-js-names.ts'
import { explainUnsupportedEnd } from '../../../lib/runtime/program/unsupported.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { addFiles } from '../../course/track/exercises.ts'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()
const plan = createPlan({ nodes: ['n1'], operations: [], until: 10 })
const run = async (code: string) => (await harness.run(`export default () => {\n${code}\n}`, plan))[0]

/** Values whose types aren't the `prototype` of a global. */
const instances = ['[].values()', '(function* () {})()', '(async function* () {})()', 'setTimeout(() => {})']
const probe = `import { createHash } from 'node:crypto'
export const values = [globalThis, createHash('md5'), ${instances}] as const`

/** Each global that the compiler accepts in a new workspace, with its statics and its instances' methods. */
function listDeclared(files: { [path: string]: string } = {}): [holder: string, key: string][] {
  const { folder } = createWorkspace(join(createTempDir({}), 'learner'), loadTrack())
  addFiles(folder, { 'probe.ts': probe, ...files })
  const api = new API({ cwd: folder })
  onTestFinished(() => api.close())
  const config = join(folder, 'tsconfig.json')
  const { checker } =
    api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config) ?? expect.fail()
  const listMembers = (type: Type | undefined) =>
    (type ? checker.getPropertiesOfType(type) : []).filter(
      ({ name, flags }) => /^\w+$/.test(name) && !(flags & SymbolFlags.Optional),
    )
  const values = checker.getTypeAtPosition(join(folder, 'probe.ts'), probe.indexOf('values'))
  const [globals, ...others] = listMembers(values)
    .slice(0, instances.length + 2)
    .map((member) => checker.getTypeOfSymbol(member))
  const listMethods = (holder: string, type: Type | undefined) =>
    listMembers(type)
      .filter(({ flags }) => flags & SymbolFlags.Method)
      .map(({ name }): [string, string] => [holder, name])
  return [
    ...["require('crypto').createHash('md5')", ...instances].flatMap((code, at) =>
      listMethods(code, others[at]),
    ),
    ...listMembers(globals).flatMap((global): [string, string][] => {
      // These are rejected as a whole.
      if (hiddenStandardGlobalNames.includes(global.name)) return []
      const isConstant = ['globalThis', 'NaN', 'Infinity', 'undefined'].includes(global.name)
      const statics = isConstant ? [] : listMembers(checker.getTypeOfSymbol(global))
      const prototype = statics.find(({ name }) => name === 'prototype')
      return [
        ['globalThis', global.name],
        ...statics.map(({ name }): [string, string] => [global.name, name]),
        ...listMethods(`${global.name}.prototype`, prototype && checker.getTypeOfSymbol(prototype)),
      ]
    }),
  ]
}

async function listMissing(declared: [string, string][]): Promise<string[]> {
  const checks = declared.map(
    ([holder, key]) => `if (!('${key}' in ${holder})) console.log(${JSON.stringify(`${holder}.${key}`)})`,
  )
  const trace = await run(checks.join('\n'))
  expect(trace?.end.kind).toBe('finished')
  return getLogs(trace)
}

it('has every built-in that type-checks in a new workspace', async () => {
  const declared = listDeclared()
  expect(declared.map((parts) => parts.join('.'))).toEqual(
    expect.arrayContaining([
      ...[
        'globalThis.structuredClone',
        'Iterator.concat',
        'JSON.rawJSON',
        'Error.isError',
        'Array.fromAsync',
      ],
      ...['Map.prototype.getOrInsert', 'Uint8Array.prototype.toHex', '[].values().drop', 'console.table'],
    ]),
  )
  // A timer's type passes for a number so that either can store it, and `next` is abstract.
  const numberMethods = ['toFixed', 'toExponential', 'toPrecision'].map(
    (name) => `setTimeout(() => {}).${name}`,
  )
  expect(await listMissing(declared)).toEqual([...numberMethods, 'Iterator.prototype.next'])
})

it("knows the functions that only an older workspace's ESNext declares", async () => {
  const missing = await listMissing(listDeclared({ 'next.ts': '/// <reference lib="esnext" />' }))
  // An error's text doesn't say that an object is an iterator, so the compiler's hint names a missing method.
  const statics = missing.filter((name) => /^\w+\.\w+$/.test(name) && name !== 'Symbol.metadata')
  expect(statics.sort()).toEqual(futureFunctionNames)
})

it.each([...hiddenStandardGlobalNames, ...futureFunctionNames])('rejects %s by name', async (name) => {
  const trace = await run(`const result = [...${name}([])]`)
  expect(trace && explainUnsupportedEnd(trace.end)?.message).toMatch(`${name} isn't available`)
})

it('lets a program test for a function that Node.js 26 lacks, and supply its own', async () => {
  const trace = await run(`console.log(typeof Math.sumPrecise, 'zip' in Iterator)
    Math.sumPrecise ??= (values) => values.reduce((a, b) => a + b)
    console.log(Math.sumPrecise([1, 2]))`)
  expect(getLogs(trace)).toEqual(['undefined false', '3'])
})

it('reports a misspelled function as an error of the program', async () => {
  const trace = await run('Math.sumPrecis([1])')
  expect(trace?.end.kind === 'threw' && !explainUnsupportedEnd(trace.end)).toBe(true)
})

it.each([
  ['Temporal', 'Temporal.Now.instant()'],
  ['worker_threads, as pino does', "require('node:worker_threads')"],
])('points a stdin/stdout node that needs %s to `grade --real`', async (_name, code) => {
  const { report } = await harness.grade(`process.stdin.resume()\n${code}`, 'node.js')
  expect(report).toMatchObject({ isUnsupported: true, fatalError: expect.stringContaining('`grade --real`') })
})
