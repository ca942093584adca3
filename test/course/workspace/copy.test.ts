import { execFileSync } from 'node:child_process'
import {
  cpSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { collapseWhitespace, createCleanEnv, executable } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'
import { killAllTerminals, startInTerminal } from '../../tui/harness/terminal.ts'
import { addFiles } from '../track/exercises.ts'
import {
  addWork,
  createMachine,
  echoFile,
  findSuggestedLine,
  git,
  renderEcho,
  shellPrelude,
  snapshotFolder,
} from './clone-fixture.ts'

const copy = (from: string, to: string) => cpSync(from, to, { recursive: true, verbatimSymlinks: true })

describe.skipIf(isWindows)('a copy of the folder that has the clone and the workspace', () => {
  it.for([[[]], [['--workspace', '../deep/mine']]])(
    'never uses the original, after start %j',
    async ([options]) => {
      const { root, parent, link, run } = createMachine()
      await run(['start', ...(options ?? [])])
      writeFileSync(join(link, echoFile), renderEcho())
      copy(parent, join(root, 'copy'))
      const before = snapshotFolder(parent)
      const cwd = join(root, 'copy/clone')
      writeFileSync(join(cwd, 'gossip-workspace', echoFile), renderEcho('the copy'))
      git(cwd, 'clean', '-fdx')
      expect((await run(['grade', '0.1'], cwd)).stdout).toContain('the copy')
      expect((await run(['reset', '0.1'], cwd)).code).toBe(0)
      expect(snapshotFolder(parent)).toEqual(before)
      rmSync(parent, { recursive: true })
      expect(await run(['start'], cwd)).toMatchObject({
        code: 0,
        stderr: expect.not.stringContaining('Created'),
      })
    },
  )

  it("stops at 4.0.0's absolute link, which start repairs", async () => {
    const { root, parent, link, beside, run } = createMachine()
    addWork(beside)
    symlinkSync(beside, link)
    copy(parent, join(root, 'copy'))
    const before = snapshotFolder(parent)
    const cwd = join(root, 'copy/clone')
    for (const command of ['grade', 'reset', 'doctor']) {
      const { code, stdout, stderr } = await run(command === 'doctor' ? [command] : [command, '1.1'], cwd)
      expect(code).toBe(3)
      expect(collapseWhitespace(stdout + stderr)).toContain("but this clone's workspace is")
    }
    expect((await run(['start'], cwd)).stderr).toContain(`Your other workspace, ${beside}, is unchanged.`)
    expect(readlinkSync(join(cwd, 'gossip-workspace'))).toBe('../gossip-workspace')
    expect(snapshotFolder(parent)).toEqual(before)

    expect(collapseWhitespace((await run(['doctor'])).stdout)).toContain('is an absolute link')
    await run(['start'])
    expect(readlinkSync(link)).toBe('../gossip-workspace')
  })
})

describe.skipIf(isWindows)('a clone that moves alone', () => {
  async function moveAlone() {
    const machine = createMachine()
    await machine.run(['start'])
    writeFileSync(join(machine.link, echoFile), renderEcho())
    const moved = join(machine.home, 'renamed')
    renameSync(machine.clone, moved)
    return { ...machine, moved }
  }

  it('finds the work, and its link works again after any command', async () => {
    const { moved, beside, run } = await moveAlone()
    expect((await run(['grade', '0.1'], moved)).code).toBe(0)
    expect(realpathSync(join(moved, 'gossip-workspace'))).toBe(beside)
  })

  it('finds the work after `git clean`', async () => {
    const { moved, beside, run } = await moveAlone()
    git(moved, 'clean', '-fdx')
    expect((await run(['start'], moved)).stdout).toContain(`Your programs are in ${beside}\n`)
  })

  it('prefers a workspace beside it, and names the one that it left', async () => {
    const { home, moved, beside, run } = await moveAlone()
    addWork(join(home, 'gossip-workspace'))
    const { stdout, stderr } = await run(['list'], moved)
    expect(stdout).toMatch(/✓.*1\.2/)
    expect(stderr).toContain(`${beside} is unchanged`)
  })

  it('says in the UI that it now has another workspace', async () => {
    const { home, moved, env } = await moveAlone()
    addWork(join(home, 'gossip-workspace'))
    onTestFinished(killAllTerminals)
    const size = { columns: 80, rows: 24 }
    const terminal = startInTerminal(
      process.execPath,
      [executable, 'start'],
      size,
      { ...createCleanEnv(), ...env },
      moved,
    )
    await terminal.waitForText('of 19 passed')
    await terminal.waitForText('This clone now uses the workspace')
  })

  it('stops if the workspace is in neither place', async () => {
    const { moved, beside, run } = await moveAlone()
    renameSync(beside, `${beside}-hidden`)
    expect(await run(['start'], moved)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`${beside} is missing`),
    })
  })
})

it.for(['gossip-workspace-2\n', '../elsewhere/work\n'])("reads 4.0.0's record %j", async (text) => {
  const { parent, run } = createMachine()
  const place = join(parent, text.trim())
  addWork(place)
  writeFileSync(join(parent, '.clone.workspace'), text.startsWith('.') ? `${place}\n` : text)
  expect((await run(['start'])).stdout).toContain(`Your programs are in ${place}\n`)
})

describe.skipIf(isWindows)('a real folder in place of the link', () => {
  async function replaceLink(fill: (link: string, beside: string) => void) {
    const machine = createMachine()
    await machine.run(['start'])
    writeFileSync(join(machine.link, echoFile), renderEcho())
    git(machine.clone, 'clean', '-fdx')
    fill(machine.link, machine.beside)
    return machine
  }

  it.for([
    ['a save', echoFile, (link: string) => addFiles(link, { [echoFile]: renderEcho('new') })],
    [
      'a save in Go',
      'go-tasks/0.1-echo/main.go',
      (link: string) => addFiles(link, { 'go-tasks/0.1-echo/main.go': '' }),
    ],
    [
      'an archive that followed the link',
      echoFile,
      (link: string, beside: string) => {
        copy(beside, link)
        addFiles(link, { [echoFile]: renderEcho('new') })
      },
    ],
  ] as const)('stops every command after %s, and the advice loses nothing', async ([, file, fill]) => {
    const { link, beside, env, run } = await replaceLink(fill)
    const before = [link, beside].map((folder) => snapshotFolder(folder))
    let message = ''
    for (const args of [['doctor'], ['grade', `gossip-workspace/${echoFile}`], ['reset', '0.1'], ['start']]) {
      const { code, stdout, stderr } = await run(args)
      expect(code).toBe(3)
      expect(collapseWhitespace(stdout + stderr)).toContain(`In the separate folder: ${file}`)
      message = stderr
    }
    expect([link, beside].map((folder) => snapshotFolder(folder))).toEqual(before)
    const options = { cwd: link, env: { ...createCleanEnv(), ...env }, stdio: 'pipe' } as const
    execFileSync('sh', ['-c', shellPrelude + findSuggestedLine(message)], options)
    expect(snapshotFolder(`${beside}-copy`)).toEqual(before[0])
    expect(readFileSync(join(link, echoFile), 'utf8')).toBe(renderEcho())
  })

  it('stops even if the clone has no record of the link, as after 4.0.0', async () => {
    const { clone, run } = await replaceLink((link, beside) => copy(beside, link))
    rmSync(join(clone, '.git/.gossip-workspace.json'))
    expect(await run(['grade', '0.1'])).toMatchObject({
      code: 3,
      stderr: expect.stringContaining("it's a separate folder"),
    })
  })

  it("is the clone's own workspace if the clone tracks it", async () => {
    const { clone, link, run } = await replaceLink((link, beside) => copy(beside, link))
    rmSync(join(clone, '.git/.gossip-workspace.json'))
    writeFileSync(join(link, echoFile), renderEcho('tracked'))
    git(clone, 'add', '--force', join(link, echoFile))
    expect((await run(['grade', '0.1'])).stdout).toContain('tracked')
  })

  it('is ignored if it has no program', async () => {
    const { run } = await replaceLink((link) => addFiles(link, { '.DS_Store': '' }))
    expect((await run(['grade', '0.1'])).code).toBe(0)
  })
})
