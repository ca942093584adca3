import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { loadTrack } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { readStub } from '../../lib/course/track/stubs.ts'
import { chooseProgram, findProgramFile } from '../../lib/course/workspace/current-program.ts'
import { journalPath } from '../../lib/course/workspace/journal.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { git } from '../course/workspace/clone-fixture.ts'
import { gradeAsJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, startWorkbench } from './workbench.ts'

const echo = requireTask(loadTrack(), '0.1', '.')
const broadcast = requireTask(loadTrack(), '1.1', '.')
const script = '0-warm-up/1-echo.ts'
const goFile = 'go-tasks/0.1-echo/main.go'
const solution = readFileSync(solutionFile(echo), 'utf8')

/** A committed workspace with both stubs of task 0.1, in which nothing was chosen. */
async function setUp() {
  const cwd = join(await createDirWithWorkspace(), 'gossip-workspace')
  const workspace = { folder: cwd }
  mkdirSync(dirname(join(cwd, goFile)), { recursive: true })
  writeFileSync(join(cwd, goFile), readStub(echo, 'go'))
  const commit = () => {
    git(cwd, 'add', '-A')
    git(cwd, 'commit', '--allow-empty', '-m', 'Work')
  }
  git(cwd, 'init', '--initial-branch=main')
  commit()
  return {
    cwd,
    workspace,
    commit,
    edit: (file: string) => appendFileSync(join(cwd, file), '// edited\n'),
    run: (args: string) => runWorkbench(args, { cwd }),
    choose: (language: 'ts' | 'go', year = 2020, task = echo) =>
      chooseProgram(
        workspace,
        task,
        taskFilePath(workspace, task, language),
        `${year}-01-01T00:00:00Z`,
        language,
      ),
    clone() {
      const folder = createTempDir()
      git(folder, 'clone', '--quiet', cwd, '.')
      return folder
    },
  }
}

const findFile = (folder: string, task = echo) =>
  relative(folder, findProgramFile({ folder }, task)).replaceAll(sep, '/')

describe('a choice', () => {
  it('outlasts a reset of the journal, and reaches a clone with the next entry', async () => {
    const { cwd, choose, commit, run, clone } = await setUp()
    choose('ts')
    commit()
    choose('go')
    git(cwd, 'reset', '--hard')
    expect(findFile(cwd)).toBe(goFile)
    await run('hint 1.1')
    commit()
    expect(findFile(clone())).toBe(goFile)
    git(cwd, 'clean', '-fdx')
    expect(findFile(cwd)).toBe(goFile)
  })

  it('wins after the clock was set back, in any order of the lines', async () => {
    const { cwd, workspace, choose, commit, clone } = await setUp()
    choose('ts', 2100)
    choose('go', 2000)
    const lines = readFileSync(journalPath(workspace), 'utf8').trim().split('\n')
    writeFileSync(journalPath(workspace), `${lines.toReversed().join('\n')}\n`)
    commit()
    for (const folder of [cwd, clone()])
      expect([findFile(folder), findFile(folder, broadcast)]).toEqual([
        goFile,
        'go-tasks/1.1-basic-broadcast/main.go',
      ])
  })

  it.each([`grade 0.1 --file ${script}`, `grade ${script}`])(
    'is made by `%s`, even of a stub',
    async (command) => {
      const { cwd, edit, run, choose } = await setUp()
      await run(command)
      edit(goFile)
      choose('go', 2100, broadcast)
      expect(findFile(cwd)).toBe(script)
    },
  )
})

describe('without a choice', () => {
  it('follows an edit after only a stub was graded', async () => {
    const { cwd, edit, run } = await setUp()
    await run('grade 0.1')
    edit(goFile)
    expect(findFile(cwd)).toBe(goFile)
  })

  it("doesn't take a formatted stub for an edit", async () => {
    const { cwd } = await setUp()
    writeFileSync(join(cwd, goFile), readStub(echo, 'go').replaceAll('\t', '  ').replaceAll('\n', '\r\n'))
    expect(findFile(cwd)).toBe(script)
  })

  it('uses the language that was chosen last if both files are edited', async () => {
    const { cwd, edit, choose } = await setUp()
    for (const file of [script, goFile]) edit(file)
    expect(findFile(cwd)).toBe(script)
    choose('go', 2020, broadcast)
    expect(findFile(cwd)).toBe(goFile)
  })

  it('keeps a file that failed, when Git takes away both the edit and the attempt', async () => {
    const { cwd, edit, run, choose } = await setUp()
    edit(script)
    await run('grade 0.1')
    git(cwd, 'stash', '--include-untracked')
    edit(goFile)
    choose('go', 2100, broadcast)
    expect(findFile(cwd)).toBe(script)
  })

  it("isn't changed by a reset on a machine that hasn't seen the choice", async () => {
    const { cwd, edit, choose, commit, clone } = await setUp()
    edit(script)
    commit()
    const other = clone()
    choose('go')
    await runWorkbench('reset 0.1', { cwd: other })
    appendFileSync(journalPath({ folder: cwd }), readFileSync(journalPath({ folder: other })))
    expect(findFile(cwd)).toBe(goFile)
  })

  it('keeps an edited file that is reset, on a new machine too', async () => {
    const { edit, run, commit, clone } = await setUp()
    edit(goFile)
    await run('reset 0.1')
    commit()
    expect(findFile(clone())).toBe(goFile)
  })

  it('keeps an edited file that is reset', async () => {
    const { cwd, edit, run } = await setUp()
    edit(goFile)
    await run('reset 0.1')
    expect(readFileSync(join(cwd, goFile), 'utf8')).toBe(readStub(echo, 'go'))
    expect(findFile(cwd)).toBe(goFile)
  })

  it("uses a Go file that wasn't graded in a clone, if it's the only edited one", async () => {
    const { edit, commit, clone } = await setUp()
    edit(goFile)
    commit()
    expect(findFile(clone())).toBe(goFile)
  })
})

const hasGo = await hasGoToolchain()

describe('after a pass in TypeScript and an edit of the Go file', () => {
  async function setUpBoth() {
    const fixture = await setUp()
    writeFileSync(join(fixture.cwd, script), solution)
    await fixture.run('grade 0.1')
    fixture.edit(goFile)
    return fixture
  }

  it('names the Go file in a clone, and the language of every result', async () => {
    const { commit, clone } = await setUpBoth()
    commit()
    const cwd = clone()
    const { stdout, stderr } = await runWorkbench('grade 0.1', { cwd })
    expect(stderr).toContain(
      `${join(goFile)} is edited, but isn't graded. To switch: npx workbench grade 0.1 --file`,
    )
    expect(stdout).toMatch(/Passed: all 3 checks hold\. \(TypeScript, /)
    appendFileSync(taskFilePath({ folder: cwd }, broadcast), 'syntax error')
    for (const command of ['grade 1', 'list', 'status'])
      expect((await runWorkbench(command, { cwd })).stdout).toMatch(
        /1\.1 .* (does not build|failed) \(TypeScript\)/,
      )
  })

  it("names the pass's language after a switch, and none once Go is gone", async () => {
    const { cwd, run, choose } = await setUpBoth()
    rmSync(join(cwd, 'go-tasks'), { recursive: true })
    expect((await run('list')).stdout).not.toContain('TypeScript')
    expect((await gradeAsJson('0.1', { cwd })).report).not.toHaveProperty('language')
    choose('go')
    expect((await run('list')).stdout).toContain('passed (TypeScript)')
  })

  it.each(['watch 0.1', `watch 0.1 --file ${script}`])(
    "`%s` says that its save wasn't graded",
    async (command) => {
      const { cwd, edit } = await setUpBoth()
      const child = startWorkbench(command.split(' '), { cwd })
      onTestFinished(() => void child.kill())
      let output = ''
      for (const stream of [child.stdout, child.stderr]) stream?.on('data', (text) => (output += text))
      await expect.poll(() => output, { timeout: 30_000 }).toContain('Passed')
      edit(goFile)
      await expect
        .poll(() => output, { timeout: 30_000 })
        .toContain(`${join(goFile)} changed, but wasn't graded. To switch: npx workbench watch 0.1 --file`)
      expect(findFile(cwd)).toBe(script)
    },
  )

  it.skipIf(!hasGo)('grades Go once it is chosen, although a formatter changes the TypeScript', async () => {
    const { cwd, run } = await setUpBoth()
    await run('start 0.1 --lang go')
    writeFileSync(join(cwd, script), solution.replaceAll("'", '"'))
    const { code, report } = await gradeAsJson('0.1', { cwd })
    expect({ code, file: report.file, language: report.language }).toEqual({
      code: 1,
      file: join(cwd, goFile),
      language: 'go',
    })
  })
})
