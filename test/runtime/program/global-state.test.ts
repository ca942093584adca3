import { join } from 'node:path'
import { expect, it } from 'vitest'
import { hasRealmMark } from '../../../lib/runtime/program/global-state.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { bundleOrThrow } from '../sandbox/harness.ts'

async function isSeparated(program: string, files = {}) {
  const folder = createTempDir({ 'program.js': program, ...files })
  return hasRealmMark((await bundleOrThrow(join(folder, 'program.js'))).code, 'separate')
}

const inNode = (code: string) => `export default function (node) { ${code} }`
const inStdioNode = (code: string) => `process.stdin.on('data', (line) => { ${code} })`

it.each([
  'globalThis.box = 1',
  'global[node.id] ??= []',
  'const alias = Math; node.log(alias)',
  'const { prototype } = Array; node.log(prototype)',
  'const { __proto__: base } = Math; node.log(base)',
  'Object.assign(JSON, node)',
  'Reflect.set(console, "", 1)',
  'node.log("", Math, "")',
  'Math.BOX++',
  'Math.max.box = 1',
  'Array.prototype.push(1)',
  'node.peers.constructor.box = 1',
  'node["__proto__"].box = 1',
  'node.log(Object.getPrototypeOf(node))',
  '[].push.box = 1',
  'require("node:perf_hooks").performance.box = 1',
])('separates the nodes of a program with %s', async (code) => {
  expect(await isSeparated(inNode(code))).toBe(true)
})

it.each([
  'node.log(Math.max(Math.PI, Number.MAX_SAFE_INTEGER), new Map(), ",".length, undefined)',
  'node.log(node.peers.map(Number).filter(Boolean), node[Symbol.iterator])',
  'const { floor, min } = Math; const debug = console.log; debug(floor(min(1, 2)))',
  'node.log(node instanceof Error, class extends Error { constructor() { super() } })',
  'node.log(Object.prototype.hasOwnProperty.call(node, "Set, Map"), node.constructor.name)',
  'const { performance } = require("node:perf_hooks"); node.log(performance.now()); delete node.box',
])('keeps the fast path for a program with %s', async (code) => {
  expect(await isSeparated(inNode(code))).toBe(false)
})

it.each([
  ['box = line; delete global.box', true],
  ['(function () { return this })().box = line', true],
  ['console.log = console.error; process.exitCode = 1', false],
])('in a stdin/stdout node with %s, separation is %s', async (code, expected) => {
  expect(await isSeparated(inStdioNode(code))).toBe(expected)
})

it.each([
  ['./helper.js', 'helper.js', true],
  ['helper', 'node_modules/helper/index.js', false],
])('searches local imports but not packages: %s', async (name, file, expected) => {
  const files = { [file]: 'globalThis.box = 1' }
  expect(await isSeparated(`import '${name}'\n${inNode('')}`, files)).toBe(expected)
})
