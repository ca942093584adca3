import { execFileSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ReportFolder } from '../../../../lib/extras/classroom/report-folder.ts'
import { buildGo, hasGoToolchain } from '../../../../lib/runtime/build/go-build.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { isWindows } from '../../../support/platform.ts'
import { readTree } from '../../../support/read-tree.ts'
import { gradeClass, gradeEcho, isolations } from './class-fixtures.ts'

const main = (imports = '', body = '') => `package main\n${imports}\nfunc main() { ${body} }\n`
const goMod = (rest = '') => `module app\ngo 1.21\n${rest}\n`
const replaceLib = (folder: string) => goMod(`require x.test/lib v0.0.0\nreplace x.test/lib => ${folder}`)
const usesLib = main('import _ "x.test/lib"')
const libMod = 'module x.test/lib\n'
const hash = `h1:${'A'.repeat(43)}=`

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
      'in/work/go.work': `go 1.21\nuse .\nuse ${lib}\n`,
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
