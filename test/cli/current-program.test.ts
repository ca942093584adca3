import { execFileSync } from 'node:child_process'
import { appendFileSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { appendEntry } from '../../lib/course/workspace/journal.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { expectUsageError, runJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, spawnWorkbench } from './workbench.ts'

const script = 'gossip-workspace/1-naive-broadcast/1-basic-broadcast.ts'
const goStub = 'gossip-workspace/go-tasks/1.1-basic-broadcast/main.go'
const day = (number: number) => `2020-01-0${number}T00:00:00.000Z`

/** A workspace, beside a Go program of the learner's. */
async function setUp() {
  const cwd = await createDirWithWorkspace({ 'mine/main.go': 'package main\n' })
  const setDay = (file: string, number: number) =>
    utimesSync(join(cwd, file), new Date(day(number)), new Date(day(number)))
  setDay('mine/main.go', 1)
  return {
    cwd,
    edit(file: string, number?: number) {
      appendFileSync(join(cwd, file), '// edited\n')
      if (number !== undefined) setDay(file, number)
    },
    grade(number: number, verdict: string, program?: string, task = '1.1') {
      const attempt = { task, at: day(number), verdict, stars: 0, seed: 1, program }
      appendEntry({ folder: join(cwd, 'gossip-workspace') }, { kind: 'attempt', ...attempt })
    },
  }
}

async function findRow(cwd: string, task = '1.1') {
  const rows: { task: string; file: string }[] = await runJson('list', { cwd })
  const row = rows.find((other) => other.task === task)
  return { ...row, file: row?.file.slice(cwd.length + 1).replaceAll('\\', '/') }
}

describe("a task's current program", () => {
  it("isn't what `node` runs if it's in Go, unless the TypeScript file is a stub", async () => {
    const { cwd, grade } = await setUp()
    grade(3, 'violated', '../mine/main.go')
    await expectUsageError('node 1.1', /main\.go reads stdin/, cwd)
    writeFileSync(join(cwd, script), "throw new Error('from the script')\n")
    utimesSync(join(cwd, script), new Date(day(2)), new Date(day(2)))
    expect(await findRow(cwd)).toMatchObject({ file: 'mine/main.go' })
    expect((await spawnWorkbench(['node', '1.1'], { cwd })).stderr).toContain('from the script')
  })

  it('is the one that was last graded, whichever is edited afterward', async () => {
    const { cwd, edit, grade } = await setUp()
    grade(3, 'violated', '../mine/main.go')
    edit(script, 4)
    expect(await findRow(cwd)).toMatchObject({ file: 'mine/main.go' })
    grade(5, 'violated')
    edit('mine/main.go', 6)
    expect(await findRow(cwd)).toMatchObject({ file: script })
  })

  it('is never a --bin command', async () => {
    const { cwd, grade } = await setUp()
    grade(2, 'passed', '../mine/main.go')
    grade(3, 'passed', 'go run main.go')
    expect(await findRow(cwd)).toMatchObject({ file: 'mine/main.go' })
  })

  it('stops a grading if it is missing, until another is chosen', async () => {
    const { cwd, grade } = await setUp()
    grade(2, 'passed', '../mine/main.go')
    rmSync(join(cwd, 'mine'), { recursive: true })
    const message = await expectUsageError('grade 1.1', 'no-file', cwd)
    expect(message).toContain(`${join(cwd, 'mine/main.go')} doesn't exist.`)
    expect(await expectUsageError('reset 1.2 --from 1.1', 'no-file', cwd)).toBe(message)
    expect(await findRow(cwd)).toMatchObject({ file: 'mine/main.go', status: 'passed' })
    expect(await runWorkbench('status', { cwd })).toMatchObject({ code: 0 })
    await runWorkbench(/`npx workbench (start .*?)`/.exec(message)?.[1] ?? '', { cwd })
    expect(await findRow(cwd)).toMatchObject({ file: script })
  })

  it('is named by status, from the current folder', async () => {
    const { cwd, grade } = await setUp()
    grade(2, 'violated', '../mine/main.go')
    const { stdout } = await runWorkbench('status', { cwd })
    expect(stdout).toContain(`      ${join('mine', 'main.go')}\n      1 attempt (latest: not yet)`)
  })

  it.each([
    [undefined, '../mine/main.go'],
    ['../mine/main.go', undefined],
  ])('keeps the pass of %s unmarked when %s fails', async (passing, failing) => {
    const { cwd, edit, grade } = await setUp()
    edit(script, 1)
    edit('mine/main.go', 1)
    grade(2, 'passed', passing)
    grade(3, 'violated', failing)
    expect(await findRow(cwd)).toMatchObject({ status: 'passed', setback: null })
    grade(4, 'violated', passing)
    expect(await findRow(cwd)).toMatchObject({ status: 'passed', setback: 'failed' })
  })
})

describe.skipIf(!(await hasGoToolchain()))('start --lang', () => {
  it("switches the task and the new ones, but not one that's started", async () => {
    const { cwd, edit } = await setUp()
    edit('gossip-workspace/1-naive-broadcast/3-random-gossip.ts', 2)
    edit(script, 2)
    await runWorkbench('start 1.1 --lang go', { cwd })
    expect(await findRow(cwd)).toMatchObject({ file: goStub, status: 'new' })
    expect(await findRow(cwd, '1.2')).toMatchObject({
      file: 'gossip-workspace/go-tasks/1.2-tree-topology/main.go',
    })
    expect(await findRow(cwd, '1.3')).toMatchObject({
      file: 'gossip-workspace/1-naive-broadcast/3-random-gossip.ts',
    })

    edit(goStub, 3)
    await runWorkbench('start 1.1 --lang ts', { cwd })
    await runWorkbench('start 1.2 --lang go', { cwd })
    expect(await findRow(cwd)).toMatchObject({ file: script })
    for (const file of [script, goStub]) expect(readFileSync(join(cwd, file), 'utf8')).toContain('// edited')
  })

  it("builds below a go.work, and leaves the learner's own Go alone", async () => {
    const cwd = await createDirWithWorkspace({
      'go.work': 'go 1.21\n',
      'gossip-workspace/go/main.go': 'package main\n',
    })
    await runWorkbench('start --lang go', { cwd })
    expect(readdirSync(join(cwd, 'gossip-workspace/go'))).toEqual(['main.go'])
    const packages = execFileSync('go', ['list', '-find', '.'], {
      cwd: dirname(join(cwd, goStub)),
      encoding: 'utf8',
    })
    expect(packages).toBe('gossip/1.1-basic-broadcast\n')
  })

  it('restores a missing stub, but not a language whose folder was deleted', async () => {
    const { cwd } = await setUp()
    await runWorkbench('start --lang go', { cwd })
    rmSync(join(cwd, goStub))
    expect((await runWorkbench('start', { cwd })).stderr).toContain(`Added missing file ${join(goStub)}`)
    rmSync(join(cwd, 'gossip-workspace/go-tasks'), { recursive: true })
    expect((await runWorkbench('start', { cwd })).stderr).not.toContain('Added')
    expect(await expectUsageError('grade 1.1', 'no-file', cwd)).toMatch(/main\.go doesn't exist.*--lang ts/s)
    await runWorkbench('reset 1.1', { cwd })
    expect(readdirSync(join(cwd, 'gossip-workspace/go-tasks'))).toContain('go.mod')
  })

  it('resets the Go stub, and never a program that is kept elsewhere', async () => {
    const { cwd, edit, grade } = await setUp()
    grade(2, 'violated', '../mine/main.go')
    expect((await runWorkbench('reset 1.1', { cwd })).stdout).toContain(`Reset ${join(goStub)} to the stub.`)
    expect(readFileSync(join(cwd, 'mine/main.go'), 'utf8')).toBe('package main\n')
    expect(await findRow(cwd)).toMatchObject({ file: 'mine/main.go' })

    await runWorkbench('start 1.1 --lang go', { cwd })
    edit(script, 3)
    writeFileSync(join(cwd, goStub), 'package main // mine\n')
    await runWorkbench('reset 1.1', { cwd })
    expect(readFileSync(join(cwd, `${goStub}.backup-1`), 'utf8')).toBe('package main // mine\n')
    expect(await findRow(cwd)).toMatchObject({ file: goStub })
  })
})

it('says to install Go before it creates anything', async () => {
  const cwd = createTempDir()
  const result = await spawnWorkbench(['start', '--lang', 'go'], { cwd, env: { PATH: cwd } })
  expect(result).toMatchObject({
    code: 3,
    stdout: '',
    stderr: expect.stringMatching(/^[^\n]*Install Go 1\.27/),
  })
})
