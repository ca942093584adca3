import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest'
import { hashBundle } from '../../../lib/runtime/sandbox/bundle.ts'
import { buildConfinedGo } from '../../../lib/runtime/sandbox/confined/go.ts'
import { buildGo, hasGoToolchain } from '../../../lib/runtime/sandbox/go/build.ts'
import { findBlockedGoroutine } from '../../../lib/runtime/sandbox/node-js/go-stacks.ts'
import { isWindows } from '../../support/platform.ts'
import { createPlan } from '../../support/run.ts'
import { openSandbox } from './harness.ts'

type Files = Record<string, string | ((file: string) => unknown)>

const base = realpathSync(mkdtempSync(path.join(tmpdir(), 'confined-go-')))
afterAll(() => rmSync(base, { recursive: true, force: true }))
afterEach(() => vi.unstubAllEnvs())

const main = (imports = '', body = '') => `package main\n${imports}\nfunc main() { ${body} }\n`
const goMod = (rest = '') => `module app\ngo 1.21\n${rest}\n`
const replaceLib = (folder: string) => goMod(`require x.test/lib v0.0.0\nreplace x.test/lib => ${folder}`)
const usesLib = main('import _ "x.test/lib"')
const libMod = 'module x.test/lib\n'
const hash = `h1:${'A'.repeat(43)}=`
const remote = {
  'main.go': usesLib,
  'go.mod': goMod('require x.test/lib v1.0.0'),
  'go.sum': `x.test/lib v1.0.0 ${hash}\nx.test/lib v1.0.0/go.mod ${hash}\n`,
}

function submit(files: Files): [file: string, root: string] {
  const root = path.join(mkdtempSync(path.join(base, 'class-')), 'ada')
  const outside = { '../lib/go.mod': libMod, '../lib/lib.go': 'SECRET x\n' }
  for (const [name, content] of Object.entries<Files[string]>({ ...outside, 'main.go': main(), ...files })) {
    const file = path.join(root, name)
    mkdirSync(path.dirname(file), { recursive: true })
    if (typeof content === 'string') writeFileSync(file, content)
    else content(file)
  }
  return [path.join(root, 'main.go'), root]
}
const build = (files: Files) => buildConfinedGo(...submit(files))

// Some of the submissions contain symlinks and FIFOs.
describe.skipIf(isWindows || !(await hasGoToolchain()))('a confined Go build', { timeout: 600_000 }, () => {
  it.each<[string, Files]>([
    ['//line', { 'main.go': main('//line ../lib/lib.go:1:1', 'x') }],
    ['replace', { 'main.go': usesLib, 'go.mod': replaceLib('../lib') }],
    ['go.work', { 'main.go': usesLib, 'go.mod': goMod(), 'go.work': 'go 1.21\nuse .\nuse ../lib\n' }],
    ['a parent go.mod', { 'main.go': usesLib, '../go.mod': replaceLib('./lib') }],
    [
      'a symlink',
      { 'main.go': main('', 'x'), 'go.mod': goMod(), 'x.go': (file) => symlinkSync('../lib/lib.go', file) },
    ],
    ['assembly', { 'go.mod': goMod(), 'x.s': '#include "../lib/lib.go"\n' }],
  ])('leaks nothing through %s', async (_, files) => {
    const [file, root] = submit(files)
    expect(JSON.stringify(await buildGo(file))).toContain('SECRET')
    const bundled = await buildConfinedGo(file, root)
    expect(bundled.kind).toBe('build-error')
    expect(JSON.stringify(bundled)).not.toMatch(/SECRET|workbench-go-/)
  })

  it.each<[string, Files]>([
    [
      'a local replace',
      { 'main.go': usesLib, 'go.mod': replaceLib('./lib'), 'lib/go.mod': libMod, 'lib/x.go': 'package lib' },
    ],
    [
      'an embedded file',
      { 'main.go': main('import _ "embed"\n//go:embed x.txt\nvar x string'), 'x.txt': '' },
    ],
    [
      'unrelated files',
      { 'notes.go': 'todo', 'default.pgo': 'x', 'pipe.go': (file) => execFileSync('mkfifo', [file]) },
    ],
  ])('builds with %s', async (_, files) => {
    expect((await build(files)).kind).toBe('built')
  })

  it('builds a flat upload reproducibly and locates its panics', async () => {
    const files = {
      'main.go': main('', 'help()'),
      'other.go': main(),
      'help.go': '\uFEFFpackage main\nfunc help() { panic(1) }',
    }
    const bundled = await build(files)
    if (bundled.kind !== 'built') throw new Error(bundled.problem.message)
    expect(hashBundle(await build(files))).toBe(hashBundle(bundled))
    const ends: unknown[] = []
    await openSandbox(1).run(bundled.bundle, [createPlan({})], ({ end }) => ends.push(end))
    expect(ends).toMatchObject([{ stack: 'main.help (help.go:2:1)\nmain.main (main.go:3:1)' }])
  })

  it('locates blocked goroutines', () => {
    const stack = 'goroutine 7 [sync.Mutex.Lock]:\n\tsync/mutex.go:46\n\t/submission/main.go:9'
    expect(findBlockedGoroutine(stack)).toEqual({ location: 'main.go:9', state: 'sync.Mutex.Lock' })
  })

  it('reports compile errors like an ordinary build', async () => {
    const [file, root] = submit({ 'main.go': main('', 'x()\ny()') })
    expect(await buildConfinedGo(file, root)).toEqual(await buildGo(file))
  })

  it.each<[string, string, Files]>([
    ['PATH', base, {}],
    ['GOROOT', base, {}],
    ['GOPROXY', 'http://127.0.0.1:1', remote],
  ])('throws if %s is broken', async (name, value, files) => {
    vi.stubEnv(name, value)
    await expect(build(files)).rejects.toThrow()
  })
})
