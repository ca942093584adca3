import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, globSync, readFileSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { prepareGoToolchain } from '../../../../lib/extras/classroom/isolation/go-toolchain.ts'
import { PublicModules } from '../../../../lib/extras/classroom/isolation/public-modules.ts'
import { ReportFolder } from '../../../../lib/extras/classroom/report-folder.ts'
import { buildGo } from '../../../../lib/runtime/build/go-build.ts'
import { go, hasGoToolchain, readGoSettings } from '../../../../lib/runtime/build/go-command.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { isWindows } from '../../../support/platform.ts'
import { readTree } from '../../../support/read-tree.ts'
import { gradeClass, gradeEcho, isolations } from './class-fixtures.ts'

const main = (imports = '', body = '') => `package main\n${imports}\nfunc main() { ${body} }\n`
const goMod = (rest = '') => `module app\ngo 1.21\n${rest}\n`
const replaceLib = (folder: string) => goMod(`require x.test/lib v0.0.0\nreplace x.test/lib => "${folder}"`)
const usesLib = main('import _ "x.test/lib"')
const libMod = 'module x.test/lib\n'
const hash = `h1:${'A'.repeat(43)}=`

const maelstrom = 'github.com/jepsen-io/maelstrom/demo/go'
const readHeavy = (name: string) =>
  readFileSync(join(import.meta.dirname, '../../../programs/heavy', name), 'utf8')

/** Changes the teacher's Go settings until the test ends. */
function setGoEnv(env: Record<string, string>) {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
}

/** A teacher who has downloaded x.test/lib from a private proxy, which also mirrors a database that doesn't know it. */
async function setUpPrivateModule() {
  const home = createTempDir({
    'x.test/lib@v1.0.0/go.mod': libMod,
    'x.test/lib@v1.0.0/lib.go': 'package lib\nconst Key = "SECRET"\n',
    'app/go.mod': goMod('require x.test/lib v1.0.0'),
  })
  const git = (...args: string[]) => execFileSync('git', args, { cwd: home, stdio: 'pipe' })
  git('init')
  git('add', 'x.test')
  const files: Record<string, string | Buffer> = {
    '/sumdb/sum.golang.org/supported': '',
    '/x.test/lib/@v/v1.0.0.info': '{"Version":"v1.0.0"}',
    '/x.test/lib/@v/v1.0.0.mod': libMod,
    '/x.test/lib/@v/v1.0.0.zip': git(
      'archive',
      '--format=zip',
      '--prefix=x.test/lib@v1.0.0/',
      `${git('write-tree').toString().trim()}:x.test/lib@v1.0.0`,
    ),
  }
  const requests: string[] = []
  const proxy = createServer(({ url = '' }, response) => {
    requests.push(url)
    response.writeHead(url in files ? 200 : 404).end(files[url])
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void proxy.close())
  await once(proxy, 'listening')
  setGoEnv({
    GOMODCACHE: join(home, 'mod'),
    GOPROXY: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    GOFLAGS: '-modcacherw',
    GOPRIVATE: 'x.test',
    GONOPROXY: 'none',
    GOSUMDB: 'off',
  })
  await go(['mod', 'download', 'x.test/lib'], join(home, 'app'), {})
  requests.length = 0
  return { requests, sums: readFileSync(join(home, 'app/go.sum'), 'utf8') }
}

// Some of the submissions contain symlinks and FIFOs.
describe.skipIf(isWindows || !(await hasGoToolchain()))('Go in a class', { timeout: 600_000 }, () => {
  it.for(isolations)('leaks no file with isolation by $isolation', async ({ env }) => {
    const lib = createTempDir({ 'go.mod': libMod, 'lib.go': 'SECRET x\n' })
    const attacks = ['line', 'replace', 'work', 'symlink', 'assembly']
    const cwd = createTempDir({
      'in/line/main.go': main(`//line ${lib}/lib.go:1:1`, 'x'),
      'in/replace/main.go': usesLib,
      'in/replace/go.mod': replaceLib(lib),
      'in/work/main.go': usesLib,
      'in/work/go.mod': goMod(),
      'in/work/go.work': `go 1.21\nuse .\nuse "${lib}"\n`,
      'in/symlink/main.go': main('', 'x'),
      'in/symlink/go.mod': goMod(),
      'in/assembly/main.go': main(),
      'in/assembly/go.mod': goMod(),
      'in/assembly/x.s': `#include "${lib}/lib.go"\n`,
    })
    symlinkSync(join(lib, 'lib.go'), join(cwd, 'in/symlink/x.go'))
    for (const name of attacks)
      expect(JSON.stringify(await buildGo(join(cwd, 'in', name, 'main.go'))), name).toContain('SECRET')
    const { rows } = await gradeClass(cwd, ['--task', '0.1'], env)
    expect(rows.map(({ verdict }) => verdict)).toEqual(
      attacks.toSorted().map((name) => (name === 'work' ? 'refused' : 'build-error')),
    )
    expect(readTree(join(cwd, 'out')).join()).not.toMatch(/SECRET|workbench-go-/)
  })

  it.for(isolations)('hides private modules with isolation by $isolation', async ({ env }) => {
    const { requests, sums } = await setUpPrivateModule()
    const printsKey = main('import "x.test/lib"', 'panic(lib.Key)')
    const cwd = createTempDir({
      'in/panic/main.go': printsKey,
      'in/panic/go.mod': goMod('require x.test/lib v1.0.0'),
      'in/panic/go.sum': sums,
      'in/error/main.go': main('import "x.test/lib"', 'var _ int = lib.Key'),
      'in/error/go.mod': goMod('require x.test/lib v1.0.0'),
      'in/error/go.sum': sums,
      'in/alias/main.go': printsKey.replace('x.test/lib', 'x.test/alias'),
      'in/alias/go.mod': goMod('require x.test/alias v0.0.0\nreplace x.test/alias => x.test/lib v1.0.0'),
      'in/alias/go.sum': sums,
      'in/absent/main.go': printsKey,
      'in/absent/go.mod': goMod('toolchain go1.99.0\nrequire x.test/lib v1.1.0'),
      'in/absent/go.sum': sums.replaceAll('v1.0.0', 'v1.1.0'),
    })
    expect(JSON.stringify(await buildGo(join(cwd, 'in/error/main.go')))).toContain('SECRET')
    const { rows, notes } = await gradeClass(cwd, ['--task', '0.1'], env)
    expect(rows.map(({ verdict }) => verdict)).toEqual(Array(4).fill('needs-go'))
    expect(readTree(join(cwd, 'out')).join()).not.toContain('SECRET')
    expect(notes.absent?.replace('absent', 'panic').replace('v1.1.0', 'v1.0.0')).toBe(notes.panic)
    expect(requests).toEqual([])
  })

  it.for([
    ['GOPRIVATE', 'y.test,*.test/', false],
    ['GONOSUMDB', 'x.test/lib', false],
    ['GONOPROXY', '*', false],
    ['GOPRIVATE', 'x.test/li,x.test/lib/sub,test', true],
  ] as const)("with %s=%s, looks up the module's name: %s", async ([name, patterns, isSent]) => {
    const { requests, sums } = await setUpPrivateModule()
    setGoEnv({ GOPRIVATE: 'none', GONOSUMDB: 'none', [name]: patterns })
    const root = createTempDir({ 'go.mod': goMod('require x.test/lib v1.0.0'), 'go.sum': sums })
    const { modules } = await prepareGoToolchain(createTempDir({}), { kind: 'processes', reason: '' })
    await modules.addDependencies(join(root, 'main.go'), root)
    expect(requests.includes('/sumdb/sum.golang.org/lookup/x.test/lib@v1.0.0')).toBe(isSent)
  })

  it("mounts no trace of a private module, and no cache that a learner's build writes to", async () => {
    const { sums } = await setUpPrivateModule()
    // Without a pattern, only the database's answer keeps the module out.
    setGoEnv({ GOPRIVATE: 'none' })
    const root = createTempDir({ 'go.mod': goMod('require x.test/lib v1.0.0'), 'go.sum': sums })
    const isolated = await prepareGoToolchain(createTempDir({}), { kind: 'bubblewrap', executable: 'bwrap' })
    const shared = await prepareGoToolchain(createTempDir({}), { kind: 'processes', reason: '' })
    await isolated.modules.addDependencies(join(root, 'main.go'), root)
    expect(existsSync(join(isolated.modules.folder, 'cache/download/x.test/lib/@v/v1.0.0.info'))).toBe(false)
    const { GOROOT, GOMODCACHE } = await readGoSettings(root, {})
    for (const hidden of [GOMODCACHE, shared.env.GOCACHE, join(GOROOT, 'pkg/mod')])
      expect(Object.values(isolated.mounts).filter((mount) => `${hidden}/`.startsWith(`${mount}/`))).toEqual(
        [],
      )
  })

  it.for(isolations)("builds with Maelstrom's library with isolation by $isolation", async ({ env }) => {
    setGoEnv({ GOMODCACHE: createTempDir({}) })
    const cwd = createTempDir({
      'in/ada/main.go': main(
        `import maelstrom "${maelstrom}"\nimport "encoding/json"`,
        `n := maelstrom.NewNode()
        n.Handle("echo", func(m maelstrom.Message) error {
          var body map[string]any
          json.Unmarshal(m.Body, &body)
          body["type"] = "echo_ok"
          return n.Reply(m, body)
        })
        n.Run()`,
      ),
      'in/ada/go.mod': readHeavy('go.mod'),
      'in/ada/go.sum': readHeavy('go.sum'),
    })
    expect((await gradeClass(cwd, ['--task', '0.1'], env)).verdicts).toEqual({ ada: 'passed' })
  })

  it.for(isolations)("shows each package's code with isolation by $isolation", async ({ env }) => {
    const files = {
      'in/ada/go.mod': goMod(),
      'in/ada/main.go': main('import "app/store"', '\n\tstore.Add(1)\n'),
      'in/ada/store/store.go': [
        'package store',
        '// Go counts no line at \u2028 or \u2029.',
        'var seen map[int]bool',
        'func Add(value int) {',
        '\tseen[value] = true',
        '\tprintln("added")',
        '}',
      ].join('\n'),
    }
    const gradePage = async () => {
      const cwd = createTempDir(files)
      expect((await gradeClass(cwd, ['--task', '0.1'], env)).verdicts).toEqual({ ada: 'threw' })
      const pages = globSync('out/**/*.html', { cwd }).map((name) => readFileSync(join(cwd, name), 'utf8'))
      expect(pages.join()).not.toContain(basename(cwd))
      return pages.find((html) => html.includes('data-line=')) ?? ''
    }
    const page = await gradePage()
    const lines = Array.from(
      page.matchAll(/<div class="line( ran)?" data-line="(\d+)"><code>(.*?)<\/code>/g),
      ([, ran, line, code = '']) => `${line}${ran ? '▌' : ' '}${code.replace(/<.*?>/g, '').trim()}`,
    )
    expect(lines).toEqual(
      expect.arrayContaining(['4▌store.Add(1)', '5▌seen[value] = true', '6 println(&quot;added&quot;)']),
    )
    expect(page).toContain('<p class="aside">store/store.go</p>')
    expect(page).toContain('<span class="keyword">func</span>')
    expect(page).not.toMatch(/workbench-go-|__workbench|\/\/line /)
    expect(await gradePage()).toBe(page)
  })

  it("adds Maelstrom's library even if the teacher calls every module private", async () => {
    const root = createTempDir({ 'go.mod': readHeavy('go.mod'), 'go.sum': readHeavy('go.sum') })
    const { GOPROXY } = await readGoSettings(root, {})
    const teacher = { GOPROXY, GOCACHE: createTempDir({}), GOMODCACHE: createTempDir({}) }
    const modules = new PublicModules(teacher, ['*'], createTempDir({}))
    await modules.addDependencies(join(root, 'main.go'), root)
    expect(globSync(`${maelstrom}@*/node.go`, { cwd: modules.folder })).toHaveLength(1)
  })

  it('adds another public module once the teacher has downloaded it', async () => {
    const module = 'github.com/BurntSushi/toml@v1.3.2'
    const root = createTempDir({ 'go.mod': goMod(), 'go.sum': `${module.replace('@', ' ')} ${hash}\r\n` })
    const { GOPROXY } = await readGoSettings(root, {})
    const teacher = { GOPROXY, GOCACHE: createTempDir({}), GOMODCACHE: join(createTempDir({}), 'a, b') }
    const isAdded = async () => {
      const modules = new PublicModules(teacher, ['github.com/other'], createTempDir({}))
      await modules.addDependencies(join(root, 'main.go'), root)
      return existsSync(join(modules.folder, 'github.com/!burnt!sushi/toml@v1.3.2/decode.go'))
    }
    expect(await isAdded()).toBe(false)
    await go(['mod', 'download', module], createTempDir({}), { ...teacher, GOFLAGS: '-modcacherw' })
    expect(await isAdded()).toBe(true)
  })

  it('builds local modules, embedded files and flat uploads, and names missing modules', async () => {
    const cwd = createTempDir({
      'in/module/main.go': main(
        'import _ "x.test/lib"\nimport _ "embed"\n//go:embed x.txt\nvar x string',
        'panic(x)',
      ),
      'in/module/x.txt': 'embedded',
      'in/module/go.mod': replaceLib('./lib'),
      'in/module/lib/go.mod': libMod,
      'in/module/lib/x.go': 'package lib',
      'in/flat/0.1.go': main('', 'help()'),
      'in/flat/1.1.go': main(),
      'in/flat/help.go': '\uFEFFpackage main\nfunc help() { panic(1) }',
      'in/clutter/0.1.go': main('', 'panic("built")'),
      'in/clutter/notes.go': 'todo',
      'in/clutter/default.pgo': 'x',
      'in/remote/main.go': usesLib,
      'in/remote/go.mod': goMod('require x.test/lib v1.0.0'),
      'in/remote/go.sum': `x.test/lib v1.0.0 ${hash}\nx.test/lib v1.0.0/go.mod ${hash}\n`,
      // Before Go 1.17, go.mod didn't list every dependency, so the build starts by loading the module graph.
      'in/graph/main.go': usesLib,
      'in/graph/go.mod': 'module app\ngo 1.16\nrequire x.test/lib v1.0.0\n',
      'in/graph/go.sum': `x.test/lib v1.0.0 ${hash}\nx.test/lib v1.0.0/go.mod ${hash}\n`,
      'in/unlisted/main.go': usesLib,
      'in/nosum/main.go': usesLib,
      'in/nosum/go.mod': goMod('require x.test/lib v1.0.0'),
      'in/local/main.go': main('import _ "app/lib"'),
      'in/typo/main.go': main('', 'x()'),
    })
    execFileSync('mkfifo', [join(cwd, 'in/clutter/pipe.go')])
    const { verdicts, notes } = await gradeEcho(cwd)
    expect(verdicts).toEqual({
      clutter: 'threw',
      flat: 'threw',
      module: 'threw',
      remote: 'needs-go',
      graph: 'needs-go',
      unlisted: 'refused',
      nosum: 'refused',
      local: 'refused',
      typo: 'build-error',
    })
    const report = new ReportFolder(join(cwd, 'out'))
    const listLoaded = (name: string) =>
      report.readAttempts({ learner: `name:${name}`, task: '0.1' })[0]?.loadedFiles
    expect(listLoaded('module')).toEqual(['main.go', 'x.txt', 'lib/x.go'])
    expect(listLoaded('flat')).toEqual(['0.1.go', 'help.go'])
    expect(listLoaded('clutter')).toEqual(['0.1.go'])
    expect(notes).toMatchObject({
      flat: expect.stringContaining('help.go:2'),
      module: expect.stringContaining('embedded'),
      remote: expect.stringContaining('`go mod download x.test/lib@v1.0.0`'),
      typo: expect.stringMatching(/^main\.go:3:15: undefined: x/),
    })
  })
})
