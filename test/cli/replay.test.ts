import { copyFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { expectSuccess, gradeAsJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, solutionPath } from './workbench.ts'

/** Grades a buggy program. Returns its shrunk run's ID, with helpers to replace the program and to replay that run. */
async function gradeBuggyProgram(folder: string, { file }: { file?: string } = {}) {
  const path = join(folder, file ?? learnerProgramPath)
  const setProgram = (name: string) => copyFileSync(solutionPath(name), path)
  const fileArgs = file === undefined ? [] : ['--file', file]
  setProgram('mistakes/never-forwards.ts')
  const { runId: id } = await gradeAsJson(['1.1', ...fileArgs], { cwd: folder })
  expect(id).toMatch(/^1\.1-.*-min$/)
  return {
    id,
    setProgram,
    replay: (...options: string[]) => runWorkbench(['replay', id, ...options, ...fileArgs], { cwd: folder }),
  }
}

describe.concurrent('a shrunk run', () => {
  it.each([
    ['the workspace file', {}],
    ['another file', { file: 'tour.ts' }],
  ])('is rerun with a warning after %s changes', async (_, options) => {
    const { setProgram, replay } = await gradeBuggyProgram(await createDirWithWorkspace(), options)
    const before = await replay('--diagram')
    expect(before).toMatchObject({ code: 1, stderr: '' })
    setProgram('solution.ts')
    const after = await replay('--diagram')
    expect(after.stderr).toContain('changed')
    for (const { stdout } of [before, after]) expect(stdout).toMatch(/^ +n1 +n2\n.*n1 started/)
    const replayed = await replay()
    expect(replayed).toMatchObject({ code: 0, stderr: after.stderr })
    expect(replayed.stdout).toMatch(/n2 learns 1111.*✓ 1\.1/s)
  })

  it('of the workspace file can be replayed with a fixed copy', async () => {
    const cwd = await createDirWithWorkspace()
    const { id } = await gradeBuggyProgram(cwd)
    const { code, stdout } = await runWorkbench(['replay', id, '--file', solutionPath('solution.ts')], {
      cwd,
    })
    expect(code).toBe(0)
    expect(stdout).toContain('n2 learns 1111')
  })

  it("is shrunk again with a warning if it isn't saved", async () => {
    const folder = await createDirWithWorkspace()
    const { id, replay } = await gradeBuggyProgram(folder)
    const before = await replay('--diagram')
    rmSync(join(folder, 'gossip-workspace', '.workbench', 'runs'), { recursive: true })
    const after = await replay('--diagram')
    // The verdict line after the diagram has the elapsed time.
    const [diagram] = before.stdout.split(/^✗ 1\.1 /m)
    expect(diagram).toContain('n1 started')
    expect(after.code).toBe(1)
    expect(after.stdout.split(/^✗ 1\.1 /m)[0]).toBe(diagram)
    expect(after.stderr).toContain(id)
  })

  it('suggests creating a workspace if there is none', async () => {
    const { replay } = await gradeBuggyProgram(createTempDir(), { file: 'tour.ts' })
    expect((await replay()).stderr).toContain('`npx workbench start`')
  })
})

it("prints a problem's whole timeline only with --diagram", async () => {
  expect(await expectSuccess('replay 1.2-problem --diagram')).toContain('n1 started')
  expect(await expectSuccess('replay 1.2-problem')).not.toContain('n1 started')
})

it("replays a task's last failure, until the task passes", async () => {
  const cwd = await createDirWithWorkspace()
  const replayTask = () => runWorkbench('replay 1.1', { cwd })
  expect(await replayTask()).toMatchObject({ code: 2, errorCode: 'no-failure' })
  const { id, setProgram } = await gradeBuggyProgram(cwd)
  expect(await replayTask()).toMatchObject({ code: 1, stdout: expect.stringContaining(id) })
  setProgram('solution.ts')
  expect(await replayTask()).toMatchObject({ code: 0 })
  await gradeAsJson('1.1', { cwd })
  expect(await replayTask()).toMatchObject({ code: 2, errorCode: 'no-failure' })
})

it("replays a task's missed star on the graded run", async () => {
  const cwd = await createDirWithWorkspace()
  const replayStar = () => runWorkbench('replay 1.4 --star few-forwards', { cwd })
  expect(await replayStar()).toMatchObject({ code: 2, errorCode: 'no-failure' })
  copyFileSync(
    solutionFile(resolveTask('1.4', { cwd })),
    join(cwd, 'gossip-workspace/1-naive-broadcast/4-batching.ts'),
  )
  const { runId } = await gradeAsJson('1.4', { cwd })
  const { code, stdout, stderr } = await replayStar()
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  expect(stdout).toContain(`replay ${runId} --star few-forwards`)
  expect(stdout).not.toContain('shrunk')
})

it("shows a task's problem as a demonstration, with the example's table and no verdict", async () => {
  const stdout = await expectSuccess('replay 4.2-problem')
  expect(stdout).toMatch(/^Demonstration with .*What happened: .*ms +n1 +n2/s)
  expect(stdout).not.toMatch(/^✗/m)
})
