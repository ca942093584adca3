import { copyFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { gradeAsJson, runJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, programPath, track } from './workbench.ts'

const program = join('gossip-workspace', '0-warm-up', '1-echo.ts')

describe.concurrent('the warm-up', () => {
  it.each(['0.1', 'echo'])('is available to show and hint as %s', async (name) => {
    const cwd = createTempDir()
    const task = await runWorkbench(['show', name], { cwd })
    expect(task.stdout).toMatch(/^0\.1 Echo What You Are Sent \(beginner\)\n/)
    expect(await runJson(['hint', name], { cwd })).toMatchObject({ task: '0.1', level: 1 })
  })

  it("can be passed but doesn't count toward progress", async () => {
    const cwd = await createDirWithWorkspace()
    copyFileSync(programPath('0.1', 'solution.ts'), join(cwd, program))
    expect(await gradeAsJson('0.1', { cwd })).toMatchObject({ code: 0, report: { task: '0.1' } })
    const { stdout: list } = await runWorkbench('list', { cwd })
    expect(list).toMatch(/^ {2}✓ 0\.1 Echo What You Are Sent .* passed$/m)
    const nonePassed = `\n0 of ${track.tasks.length} tasks passed.\n`
    expect(list.endsWith(nonePassed)).toBe(true)
    const { stdout: status } = await runWorkbench('status', { cwd })
    expect(status).toContain(nonePassed)
    expect(status).toMatch(/\nNext: npx workbench show 1\.1\n$/)
    const { stdout: solution } = await runWorkbench('solution echo', { cwd })
    expect(solution).toContain("type: 'echo_ok'")
  })

  it('supports replay and reset', async () => {
    const cwd = await createDirWithWorkspace()
    copyFileSync(programPath('0.1', 'mistakes/missing-reply.ts'), join(cwd, program))
    const { code, report, runId } = await gradeAsJson('echo', { cwd })
    expect(code).toBe(1)
    expect(report).toMatchObject({ task: '0.1', mistakes: [{ slug: 'missing-reply' }] })
    expect((await runWorkbench(['replay', runId], { cwd })).code).toBe(1)
    await runWorkbench('reset echo', { cwd })
    expect(existsSync(join(cwd, `${program}.backup-1`))).toBe(true)
  })

  it('has known mistakes and an interview question', async () => {
    expect(await runJson('mistakes drops-falsy-values')).toMatchObject([{ task: '0.1' }])
    expect((await runJson('interview --task echo'))[0].tasks).toContain('0.1')
  })
})
