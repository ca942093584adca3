import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { getDeclarationsPath } from '../../lib/course/track/root.ts'
import { bundleProgram } from '../../lib/runtime/kinds/bundle.ts'
import type { ScriptBundle } from '../../lib/runtime/program/bundle.ts'
import { listNameSlips } from '../../lib/submission/compiler/name-slips.ts'
import { type CompilerError, findCompiler, runCompiler } from '../../lib/submission/compiler/run-compiler.ts'
import { readSources } from '../architecture/sources.ts'
import { createTempDir } from '../cli/workbench.ts'
import { programsFolder, readProgram } from '../support/program-files.ts'

const slips: [code: string, expected: object][] = [
  ['const a = { nodeId: node.nodeId }', { name: 'nodeId', nearest: 'id', isCause: true }],
  ['const a = ["😀é", node.neighbors ?? []]', { name: 'neighbors', isCause: true }],
  ['const a = new Set<number>().length', { name: 'length' }],
  ['new Set().unoin(new Set())', { nearest: 'union' }],
  ['const a = node.peers.size', { name: 'size' }],
  [
    "node.on('broadcast', ({ messages }) => { const a = { type: 'read_ok', messages } })",
    { nearest: 'message' },
  ],
  ["node.on('broadcast', (body) => { const a = body.src })", { name: 'src' }],
  ["node.on('x', (_, message) => { const a = message.sender })", { name: 'sender' }],
  ["node.rpc('n2', { type: 'x' }, { timeout: 5 })", { name: 'timeout' }],
  ['const a = { neighbors: 1 }; a.neighbours = 2', { nearest: 'neighbors' }],
  ['const seen = 1; try { sen } catch {}', { nearest: 'seen', isCause: true }],
  [`const a = [${'1, '.repeat(99)}node.nodeId]`, { text: expect.stringMatching(/^.{9,120}nodeId]$/) }],
  ['Array.prototype.sample = () => 1; [1].sampel()', { name: 'sampel' }],
  ['Array.prototype.sample = () => 1; new Set().sample()', { name: 'sample' }],
  ['globalThis.debug = () => 1; debgu()', { name: 'debgu' }],
  ['const a = [1]; a.length = 0; const b = new Set().length', { name: 'length' }],
  ["node.send(node.id, { type: 'x', neighbors: 1 }); const a = node.neighbors", { name: 'neighbors' }],
  ["new Map().keys().join(',')", { name: 'join' }],
  // These would have thrown, or change only a log.
  ['const a = { missing }', { name: 'missing', isCause: false }],
  ['node.shout()', { name: 'shout', isCause: false }],
  ['console.log(node.nodeId)', { name: 'nodeId', isCause: false }],
  ['helper(node)', { name: 'peer', file: expect.stringMatching(/helper\.ts$/), line: 1 }],
]
const working = [
  'Array.prototype.sample = function () { return this[0] }; node.peers.sample(); [1].sample()',
  'Set.prototype.toJSON = function () { return [...this] }; Array.prototype.sum = () => 0',
  "Object.defineProperty(Set.prototype, 'first', { get: () => 1 }); const a = new Set().first",
  "Object.defineProperty(String.prototype, 'hash', { value: () => 1 }); node.id.hash()",
  'Object.assign(Map.prototype, { bump() {} }); new Map().bump()',
  'const proto = Array.prototype as any; proto.sample = () => 1; [1].sample()',
  'for (const Type of [Set, Map] as any[]) Type.prototype.first = () => 1; new Set().first()',
  "const extend = (a: any, b: string, c: any) => { a[b] = c }; extend(Set.prototype, 'pick', () => 1); new Set().pick()",
  "Object.assign(globalThis, { debug() {} }); Object.defineProperty(globalThis, 'total', { value: 1 }); debug(total)",
  'const all = globalThis as any; all.debug = () => {}; debug()',
  "Object.assign(node, { gossip() {} }); node.gossip(); Reflect.set(Math, 'clamp', () => 1); Math.clamp()",
  'const a = [1]; a.tag = 1; const f = (b: number[]) => b.tag; f(a)',
  'Math.sumPrecise ??= () => 0; Math.sumPrecise([])',
  "class Bus extends require('events') { send() { this.emit('x') } }",
  "(new Set().union(new Set()).values() as IterableIterator<1>).toArray(); new Map().getOrInsert(1, 2); Iterator.concat(); JSON.rawJSON('1')",
  'type Message = { type: string }; const f = (message: Message) => message.topology',
  'const f = (a) => a.x; const b = {}; b.x = b.y; const c: object = b; c.z',
  'try {} catch (error) { error.code; (error as Error).code }',
  'const a = { list: [] }; a.list[0].x',
  'const f = (a: string | number) => a.length',
  'const a = { x: 1 }; a.extra = 2; a.extra',
  '(node as any).cache = 1; node.cache',
  'const a = node.nodeId ?? node.id',
  'const a: Missing = 1; let b: NodeJS.Timeout; new Set<Value>(); interface C extends D {}',
  "Buffer.from(''); setImmediate(() => {}); new URL(''); new EventTarget(); process.env; global.x",
  'performance.timeOrigin; console.clear(); Error.captureStackTrace({}); setTimeout(() => {}).unref?.()',
  "if (typeof window !== 'undefined') window.x; globalThis.total = 1; total",
  "node.on('broadcast', ({ message, hops }) => node.send('n2', { type: 'broadcast', message, hops }))",
  'const f = (body: { type: string }) => [body.topology, body.node_id]',
]

const toScript = (code: string) =>
  `/** @param {import('gossip-workbench').Node<'1.1'>} node */\nexport default function (node) {\n${code}\n}`
const scripts = {
  'property.js': toScript('const a = node.nodeIDs'),
  'variable.mjs': 'export default () => { const seen = 1; return sen }',
  'stdio.cjs': "require('readline'); total = 1; const seen = new Set(); console.log(total, seen.lenght)",
  'global.js': "import './setup.JS'\nexport default () => total",
  'polyfilled.js': "import 'sample'\nexport default () => [[1].sample(), sampleCount, new Set().push(1)]",
  'node_modules/sample/index.js':
    'Array.prototype.sample = () => 1; globalThis.sampleCount = 0; function List() {}; List.prototype.push = () => {}',
  'setup.JS': 'globalThis.total = 1',
  'working.js': toScript(`/** @typedef {{ type: string }} Message */
const f = (/** @type {Message} */ message) => message.topology
const state = { count: 0 }; state.extra = 1; state.extra
class Store { constructor(options) { Object.assign(this, options) } get() { return this.limit } }
new Store({ limit: 1 })`),
}

const snippets = [...slips.map(([code]) => code), ...working]
const toProgram = (code: string) =>
  `import type { Node } from 'gossip-workbench'; import { helper } from './helper.ts'\nexport default (node: Node<'1.1'>) => {\n${code}\n}`
const corpus = Object.fromEntries([
  ...readSources('solutions').map(({ path, text }) => [path, text]),
  ...readdirSync(programsFolder)
    .filter((name) => name.endsWith('.ts'))
    .map((name) => [name, readProgram(name)]),
])
const files = {
  ...corpus,
  ...scripts,
  ...Object.fromEntries(snippets.map((code, index) => [`${index}.ts`, toProgram(code)])),
  'helper.ts': "export const helper = (node: import('gossip-workbench').Node) => node.peer",
}
const folder = createTempDir(files)
const listPaths = (named: object) =>
  Object.keys(named).flatMap((name) =>
    /^(?!node_modules).*\.[cm]?[jt]s$/.test(name) ? join(folder, name) : [],
  )
let errors: CompilerError[]

beforeAll(async () => {
  errors = await runCompiler(listPaths(files), new AbortController().signal)
}, 120_000)

const hasErrors = (file: string) => errors.some((error) => error.file === file)
const locate = (code: string) => join(folder, `${snippets.indexOf(code)}.ts`)

async function findSlips(file: string, task = '1.1') {
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') throw new Error(bundled.error.message)
  return listNameSlips(
    errors,
    bundled.bundle as ScriptBundle,
    task,
    readFileSync(getDeclarationsPath(), 'utf8'),
  )
}

it.each(slips)('names the slip in %s', async (code, expected) => {
  expect(await findSlips(locate(code))).toMatchObject([{ line: 3, ...expected }])
})

it.each(working)('ignores the errors in %s', async (code) => {
  expect(errors.some(({ file, line }) => file === locate(code) && line === 3)).toBe(true)
  expect(await findSlips(locate(code))).toEqual([])
})

it.each([
  ['property.js', ['nodeIDs']],
  ['variable.mjs', ['sen']],
  ['stdio.cjs', ['lenght']],
  ['global.js', []],
  ['polyfilled.js', ['push']],
  ['working.js', []],
])('checks the JavaScript in %s', async (name, names) => {
  expect(hasErrors(join(folder, name))).toBe(true)
  expect((await findSlips(join(folder, name))).map((slip) => slip.name)).toEqual(names)
})

it("has no compiler if TypeScript's package for this platform is missing", () => {
  const root = createTempDir({ 'node_modules/typescript/package.json': '{}' })
  expect(findCompiler(root)).toBeUndefined()
})

it('finds no slip in our own programs, or in the untyped regressions', async () => {
  const rejected = listPaths(corpus).filter(hasErrors)
  expect(rejected.length).toBeGreaterThan(10)
  for (const file of rejected) expect(await findSlips(file, basename(file).slice(0, 3))).toEqual([])
})
