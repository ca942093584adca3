import { spawn, spawnSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createCleanEnv, createTempDir, executable, waitForExit } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'
import { addFiles } from '../track/exercises.ts'
import { addClone, addWork, createMachine, git, program, snapshotFolder } from './clone-fixture.ts'

const canMount = spawnSync('unshare', ['-rm', 'mount', '-t', 'tmpfs', 'none', createTempDir()]).status === 0

/** A clone that holds a workspace. */
function createMachineWithWork(files: Record<string, string> = {}) {
  const machine = createMachine()
  addWork(machine.link)
  addFiles(machine.link, files)
  return { ...machine, before: snapshotFolder(machine.link) }
}

const isRealFolder = (path: string) => lstatSync(path).isDirectory()

describe.skipIf(isWindows)('a workspace inside a clone', () => {
  it.for(['.', 'gossip-workspace/1-naive-broadcast'])(
    'moves once, with its Git repository, from %s',
    async (from) => {
      const { clone, link, beside, run } = createMachineWithWork({
        'run.sh': '',
        'lib/a.ts': "import '../run.sh'",
      })
      chmodSync(join(link, 'run.sh'), 0o750)
      symlinkSync('lib/a.ts', join(link, 'b.ts'))
      git(link, 'init', '--quiet')
      git(link, 'add', '.')
      git(link, 'commit', '--quiet', '--message=mine')
      const before = snapshotFolder(link)
      const { stdout, stderr } = await run(['start'], join(clone, from))
      expect(stderr).toContain(`Moved your workspace from ${link} to ${beside}`)
      expect(stdout).toMatch(/✓.*1\.2/)
      expect(snapshotFolder(beside)).toMatchObject(before)
      expect(realpathSync(link)).toBe(beside)
      expect(git(link, 'status', '--porcelain', '--untracked-files=no')).toBe('')
      expect((await run(['start'])).stderr).not.toMatch(/Moved|links to/)
    },
  )

  it('keeps its links to the outside, and its absolute links to itself', async () => {
    const { root, clone, link, beside, run } = createMachineWithWork()
    writeFileSync(join(root, 'notes'), 'notes')
    symlinkSync('../../../notes', join(link, 'outside'))
    symlinkSync(join(link, program), join(link, 'inside'))
    await run(['start'])
    rmSync(clone, { recursive: true })
    expect(['outside', 'inside'].map((name) => readFileSync(join(beside, name), 'utf8'))).toEqual([
      'notes',
      '// mine\n',
    ])
  })

  it('never merges with the workspace of another clone', async () => {
    const { parent, clone, beside, run, runProcess } = createMachineWithWork()
    const second = addClone(join(parent, 'second'))
    addWork(join(second, 'gossip-workspace'), '// second\n')
    await Promise.all([clone, second].map((cwd) => runProcess(['start'], cwd)))
    for (const cwd of [clone, second]) {
      git(cwd, 'clean', '-fdx')
      await run(['start'], cwd)
    }
    const programs = [clone, second].map((cwd) =>
      readFileSync(join(cwd, 'gossip-workspace', program), 'utf8'),
    )
    expect(programs).toEqual(['// mine\n', '// second\n'])
    expect([beside, `${beside}-2`].every(isRealFolder)).toBe(true)
  })

  it('moves once if several starts run at once', async () => {
    const { parent, link, beside, before, runProcess } = createMachineWithWork()
    const results = await Promise.all([1, 2, 3].map(() => runProcess(['start'])))
    expect(results.map(({ code }) => code)).toEqual([0, 0, 0])
    expect(readdirSync(parent).sort()).toEqual(['clone', 'gossip-workspace'])
    expect(realpathSync(link)).toBe(beside)
    expect(snapshotFolder(beside)).toMatchObject(before)
  })

  it('moves from any folder of the clone, and under any name', async () => {
    const { parent, clone, beside, run } = createMachineWithWork()
    addWork(join(clone, 'docs/gossip-workspace'), '// docs\n')
    addWork(join(clone, 'first-try'), '// first\n')
    await run(['start'])
    git(clone, 'clean', '-fdx')
    const places = [beside, `${beside}-2`, join(parent, 'first-try')]
    expect(places.map((place) => readFileSync(join(place, program), 'utf8'))).toEqual([
      '// mine\n',
      '// docs\n',
      '// first\n',
    ])
  })

  it('moves to the folder that --workspace names, unless it exists', async () => {
    const { root, home, link, before, run } = createMachineWithWork()
    expect((await run(['start', '--workspace', home])).code).toBe(2)
    await run(['start', '--workspace', join(root, 'a/b')])
    expect(realpathSync(link)).toBe(join(root, 'a/b'))
    expect(snapshotFolder(join(root, 'a/b'))).toMatchObject(before)
  })

  // The four steps are: record the place, retarget a link, rename the folder, and link to it.
  it.for([
    ['renameSync', '.clone.workspace'],
    ['renameSync', 'outside'],
    ['renameSync', 'gossip-workspace-2'],
    ['symlinkSync', 'gossip-workspace'],
  ])('is finished by the next start, after a kill at %s to %s', async ([call, name]) => {
    const { root, link, beside, before, run, runProcess } = createMachineWithWork()
    addFiles(beside, { 'notes.txt': '' })
    symlinkSync('../docs', join(link, 'outside'))
    const preload = join(root, 'kill.cjs')
    writeFileSync(
      preload,
      `const fs = require('node:fs'), real = fs.${call}
      fs.${call} = (...args) => args[1].endsWith('/${name}') ? process.kill(process.pid, 'SIGKILL') : real(...args)`,
    )
    const env = { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` }
    expect((await runProcess(['start'], undefined, env)).code).toBeNull()
    expect([link, `${beside}-2`].filter(existsSync)).toHaveLength(1)
    expect((await run(['start'])).code).toBe(0)
    expect(realpathSync(link)).toBe(`${beside}-2`)
    expect(snapshotFolder(`${beside}-2`)).toMatchObject(before)
    expect(readdirSync(join(link, 'outside'))).toEqual(['learning.md'])
  })
})

describe.skipIf(isWindows)("a workspace that can't move safely stays, and start names the cause", () => {
  it.for([
    ['a.ts', "import { retry } from '../retry'", 'a.ts uses "../retry"'],
    ['a.ts', "import * as Y from 'yjs'", 'a.ts uses "yjs"'],
    ['go/go.mod', 'replace example.com/lib => ../../docs', 'go/go.mod uses "../../docs"'],
    ['.git', 'gitdir: ../.git', '.git uses "../.git"'],
  ] as const)('%s with %s', async ([file, text, cause]) => {
    const { clone, link, beside, before, run } = createMachineWithWork({ [file]: text })
    addFiles(clone, { 'retry.ts': '', 'node_modules/yjs/package.json': '{}' })
    expect(await run(['start'])).toMatchObject({ code: 0, stderr: expect.stringContaining(cause) })
    expect([isRealFolder(link), existsSync(beside)]).toEqual([true, false])
    expect(snapshotFolder(link)).toMatchObject(before)
  })

  it('the clone tracks it', async () => {
    const { clone, link, run } = createMachineWithWork()
    git(clone, 'add', '--force', link)
    expect((await run(['start'])).stderr).toContain("The clone's Git repository may be tracking")
    expect(isRealFolder(link)).toBe(true)
  })

  it.skipIf(process.getuid?.() === 0)('the parent and home folders are read-only', async () => {
    const { parent, home, link, run } = createMachineWithWork()
    for (const folder of [parent, home]) {
      chmodSync(folder, 0o555)
      onTestFinished(() => chmodSync(folder, 0o755))
    }
    expect((await run(['start'])).stderr).toContain(`${parent}: permission denied`)
    expect(isRealFolder(link)).toBe(true)
  })

  it.runIf(canMount)('the clone is a mount point', async () => {
    const { clone, link, env, before } = createMachineWithWork()
    const script = 'mount --bind "$1" "$1" && cd "$1" && "$2" "$3" start'
    const args = ['-rm', 'sh', '-c', script, 'sh', clone, process.execPath, executable]
    const { stderr } = await waitForExit(spawn('unshare', args, { env: { ...createCleanEnv(), ...env } }))
    expect(stderr).toContain('is on another file system')
    expect(snapshotFolder(link)).toMatchObject(before)
  })
})
