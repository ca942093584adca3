import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createTempDir } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'
import { addFiles } from '../track/exercises.ts'
import { addClone, addWork, createMachine, git, program } from './clone-fixture.ts'

const obeysModes = !isWindows && process.getuid?.() !== 0

function makeReadOnly(folder: string) {
  chmodSync(folder, 0o555)
  onTestFinished(() => chmodSync(folder, 0o755))
}

/** Checks that the clone's workspace is `place`, and that its work outlives `git clean` and the clone. */
async function expectLasting({ clone, link, run }: ReturnType<typeof createMachine>, place: string) {
  expect(realpathSync(link)).toBe(place)
  expect(git(clone, 'status', '--porcelain')).toBe('')
  addWork(link)
  git(clone, 'clean', '-fdx')
  expect((await run(['list'])).stdout).toMatch(/✓.*1\.2/)
  for (const name of readdirSync(clone)) rmSync(join(clone, name), { recursive: true })
  addClone(clone)
  expect((await run(['start'])).stdout).toContain(`Your programs are in ${place}\n`)
  expect(readFileSync(join(link, program), 'utf8')).toBe('// mine\n')
}

describe('start in a clone', () => {
  it.for(['.', 'docs', 'node_modules/zod'])('creates the workspace beside it, from %s', async (from) => {
    const machine = createMachine()
    const cwd = join(machine.clone, from)
    mkdirSync(cwd, { recursive: true })
    const { stderr } = await machine.run(['start'], cwd)
    expect(stderr).toContain(`Created a workspace in ${machine.beside}\n`)
    expect(readdirSync(machine.parent).sort()).toEqual(['clone', 'gossip-workspace'])
    await expectLasting(machine, machine.beside)
  })

  it('leaves a folder that belongs to something else', async () => {
    const machine = createMachine()
    addFiles(machine.beside, { 'notes.txt': '' })
    await machine.run(['start'])
    await expectLasting(machine, `${machine.beside}-2`)
    expect(readdirSync(machine.beside)).toEqual(['notes.txt'])
  })

  it.runIf(obeysModes)('uses the home folder if its parent is read-only', async () => {
    const machine = createMachine()
    makeReadOnly(machine.parent)
    await machine.run(['start'])
    await expectLasting(machine, join(machine.home, 'gossip-workspace'))
  })

  it.runIf(obeysModes)('prints the real path, and works, if it cannot make the link', async () => {
    const { clone, beside, run } = createMachine()
    makeReadOnly(clone)
    const { code, stderr } = await run(['start'])
    expect(code).toBe(0)
    expect(stderr).toContain(`Your workspace is ${beside}. Can't make`)
    expect((await run(['grade', '0.1'])).code).toBe(1)
  })

  it('shares the workspace with a second clone', async () => {
    const { parent, clone, beside, runProcess } = createMachine()
    const clones = [clone, addClone(join(parent, 'second'))]
    const results = await Promise.all(clones.map((cwd) => runProcess(['start'], cwd)))
    expect(results.map(({ code }) => code)).toEqual([0, 0])
    expect(clones.map((cwd) => realpathSync(join(cwd, 'gossip-workspace')))).toEqual([beside, beside])
  })

  it('finds the workspace after their parent folder moves', async () => {
    const { root, parent, run } = createMachine()
    await run(['start'])
    const moved = join(root, 'moved')
    renameSync(parent, moved)
    expect((await run(['start'], join(moved, 'clone'))).stderr).not.toContain('Created')
    expect(realpathSync(join(moved, 'clone/gossip-workspace'))).toBe(join(moved, 'gossip-workspace'))
  })

  it('starts over after the workspace is renamed', async () => {
    const { beside, link, run } = createMachine()
    await run(['start'])
    addWork(beside)
    renameSync(beside, `${beside}-old`)
    expect((await run(['start'])).stderr).toContain(`Created a workspace in ${beside}\n`)
    expect(readFileSync(join(link, program), 'utf8')).not.toBe('// mine\n')
  })
})

it('creates no workspace under node_modules', async () => {
  const { run } = createMachine()
  const project = createTempDir({ 'node_modules/a/node_modules/b/index.js': '' })
  const cwd = join(project, 'node_modules/a/node_modules/b')
  expect((await run(['start'], cwd)).stderr).toContain(
    `Created a workspace in ${join(project, 'gossip-workspace')}\n`,
  )
  expect((await run(['grade', '0.1'], cwd)).code).toBe(1)
})

describe('start --workspace', () => {
  it('is remembered by a clone', async () => {
    const machine = createMachine()
    const place = join(machine.root, 'elsewhere/my work')
    await machine.run(['start', '--workspace', place])
    await expectLasting(machine, place)
    expect(existsSync(machine.beside)).toBe(false)
  })

  it('links the current folder, outside a clone', async () => {
    const { home, run } = createMachine()
    await run(['start', '--workspace', 'course'], home)
    expect(realpathSync(join(home, 'gossip-workspace'))).toBe(join(home, 'course'))
  })

  it('names a chosen workspace that is missing, outside a clone', async () => {
    const { root, home, run } = createMachine()
    await run(['start', '--workspace', '../work'], home)
    rmSync(join(root, 'work'), { recursive: true })
    expect((await run(['start'], home)).stderr).toContain(`${join(root, 'work')} is missing`)
    expect((await run(['doctor'], home)).stdout).toMatch(/not ok +Your workspace/)
  })

  it("doesn't replace a chosen workspace that is missing", async () => {
    const { root, beside, run } = createMachine()
    const drive = join(root, 'drive')
    await run(['start', '--workspace', join(drive, 'work')])
    renameSync(drive, `${drive}-unmounted`)
    expect(await run(['start'])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`${join(drive, 'work')} is missing`),
    })
    expect([drive, beside].filter(existsSync)).toEqual([])
  })

  it.for([
    ['work', 'Git or npm could delete it'],
    ['../project/node_modules/work', 'Git or npm could delete it'],
    ['..', 'already has other files'],
    ['../file', "it isn't a folder"],
  ] as const)('rejects %s', async ([folder, cause]) => {
    const { parent, clone, run } = createMachine()
    writeFileSync(join(parent, 'file'), '')
    expect(await run(['start', '--workspace', folder])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(cause),
    })
    expect(readdirSync(parent).sort()).toEqual(['clone', 'file'])
    expect(git(clone, 'status', '--porcelain', '--ignored')).toBe('')
  })
})
