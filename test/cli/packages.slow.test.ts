import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { repository } from '../package/npm.ts'
import { yjsSet } from '../support/yjs-set.ts'
import { gradeAsJson, runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir } from './workbench.ts'

const buildEchoNode = (snippet: string) => `require('node:readline')
  .createInterface({ input: process.stdin })
  .on('line', async (line) => {
    const { src, dest, body } = JSON.parse(line)
    ${snippet}
    const reply = { type: body.type + '_ok', echo: body.echo, in_reply_to: body.msg_id }
    console.log(JSON.stringify({ src: dest, dest: src, body: reply }))
  })`

/** The node calls the package "helper", which runs `snippet`. */
const createProject = (snippet: string, call = "require('helper')()") =>
  createTempDir({
    'node.cjs': buildEchoNode(call),
    'node_modules/helper/index.js': `module.exports = () => { ${snippet} }`,
  })

async function runTest(cwd: string) {
  const { stdout, stderr, code } = await runWorkbench(
    'test -w echo --bin node.cjs --node-count 1 --time-limit 1 --json',
    { cwd },
  )
  return { ...JSON.parse(stdout || '{}'), error: collapseWhitespace(stderr), code }
}

it('runs a node that uses AbortController', async () => {
  expect(await runTest(createProject('new AbortController().abort()'))).toMatchObject({ valid: true })
})

it('lets a package fall back when a global is missing', async () => {
  const cwd = createProject("if (typeof WeakRef === 'function') new WeakRef({}); [] instanceof Blob")
  expect(await runTest(cwd)).toMatchObject({ valid: true })
})

it("respects Buffer's offsets and multi-byte searches", async () => {
  const probe =
    "Buffer.from('abc').toString('utf8', 1, 2) + ' ' + Buffer.from('a\\rb\\r\\n').indexOf('\\r\\n')"
  const cwd = createTempDir({ 'node.cjs': `require('node:readline')\nthrow new Error('probe ' + ${probe})` })
  const { report } = await gradeAsJson(['0.1', '--file', 'node.cjs'], { cwd })
  expect(report.fatalError).toContain('Error: probe b 3.')
  expect(report.isUnsupported).toBeUndefined()
})

/** A program for the node API, which imports the package "helper". */
const createApiProject = (helper: string, files = {}) =>
  createTempDir({
    'node.js': `import 'helper'
      export default (node) => node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo }))`,
    'node_modules/helper/index.js': helper,
    ...files,
  })

it('gives a package an empty `process.env`', async () => {
  const cwd = createApiProject(`const { PATH } = process.env
    if (process.env.NODE_ENV || process.env.DEBUG || PATH || typeof process !== 'undefined') throw new Error()`)
  expect((await gradeAsJson(['0.1', '--file', 'node.js'], { cwd })).report.verdict).toBe('passed')
})

describe('something that the sandbox lacks', () => {
  it.each([
    ['"node:net"', "require('node:net')"],
    ['crypto.createHmac', "require('crypto').createHmac('sha256', 'key')"],
    ['os.constants', "require('os').constants"],
    ['crypto.subtle.digest', "crypto.subtle.digest('SHA-1', new Uint8Array())"],
    ['the hash algorithm "sha3-256"', "require('crypto').createHash('sha3-256')"],
    ['encoding "utf-16le"', "new TextDecoder('utf-16le')"],
    ['"base64url" in a stream', "process.stdin.setEncoding('base64url')"],
    ['performance.mark', "performance.mark('start')"],
    ['fs.readFileSync', "require('fs').readFileSync('config.json')"],
    ['WebAssembly', "require('fs').readFileSync(__dirname + '/core.wasm')"],
    ['fetch', "try { fetch('http://localhost') } catch {}"],
    ['Intl', 'try { new Intl.Collator() } catch {}'],
    ['WeakRef', "typeof WeakRef === 'function' || new WeakRef({})"],
    ['`new Function`)', "new Function('')"],
  ])('gives `test` no verdict, and names the package that needs %s', async (feature, snippet) => {
    const { valid, code, error } = await runTest(createProject(snippet))
    expect([valid, code]).toEqual([undefined, 2])
    expect(error).toContain(`${feature} isn't available in the sandbox, and the package "helper" needs it`)
    expect(error).toContain('--real')
  })

  it("isn't reported as the program's error by `grade`", async () => {
    const cwd = createProject('new WebAssembly.Memory({ initial: 1 })')
    const output = collapseWhitespace((await runWorkbench('grade 0.1 --file node.cjs', { cwd })).stdout)
    expect(output).toMatch(
      /Not graded: .* WebAssembly isn't available in the sandbox, and the package "helper"/,
    )
    expect(output).not.toMatch(/thrown|failed with/)
  })

  it.each([
    ['WebAssembly', 'new WebAssembly.Memory({ initial: 1 })'],
    ['WebAssembly', "import * as core from './core.wasm'; core.start()"],
    ['native code', "require('./core.node')"],
    ['"node:net"', "import 'node:net'"],
  ])('gives `grade` no verdict if a package needs %s: %s', async (feature, helper) => {
    const cwd = createApiProject(helper, {
      'node_modules/helper/core.wasm': '',
      'node_modules/helper/core.node': '',
    })
    const { stdout, code } = await runWorkbench('grade 0.1 --file node.js', { cwd })
    expect(code).toBe(3)
    expect(stdout).toContain('Not graded')
    expect(collapseWhitespace(stdout)).toContain(
      `${feature} isn't available in the sandbox, and the package "helper" needs it`,
    )
  })
})

it.each([
  ["require('zod')", /"zod" isn't installed\. Run `npm install`/],
  ["require('helper')", /"@scope\/other", which "helper" needs, isn't installed/],
  ["require('helper/typo')", /"helper" is installed, but .* no module "helper\/typo"/],
])("explains why %s doesn't resolve", async (call, message) => {
  const { error } = await runTest(createProject("require('@scope/other/file')", call))
  expect(error).toMatch(message)
})

it('passes task 4.1 with a Yjs program', async () => {
  const cwd = createTempDir({ 'yjs-set.ts': yjsSet })
  symlinkSync(join(repository, 'node_modules'), join(cwd, 'node_modules'), 'junction')
  const { report } = await gradeAsJson(['4.1', '--file', 'yjs-set.ts'], { cwd })
  expect(report.verdict).toBe('passed')
})
