import { copyFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, programPath, track } from './workbench.ts'

const program = join('gossip-workspace', '0-warm-up', '1-echo.ts')

describe.concurrent('the warm-up', () => {
  it.each(['0.1', 'echo'])('is available to show and hint as %s', async (name) => {
    const cwd = createTempDir()
    const task = await runWorkbench(['show', name], { cwd })
    expect(task.stdout).toMatch(/^0\.1 Echo What You Are Sent \(beginner\)\n/)
    const hint = await runWorkbench(['hint', name], { cwd })
    expect(hint.stdout).toMatch(/^Hint 1 of \d+ for 0\.1 Echo/)
  })

  it("can be passed but doesn't count toward progress", async () => {
    const cwd = await createDirWithWorkspace()
    copyFileSync(programPath('0.1', 'solution.ts'), join(cwd, program))
    const result = await runWorkbench('grade 0.1', { cwd })
    expect(result.code).toBe(0)
    expect(result.stdout).toMatch(/^✓ 0\.1 /)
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
    copyFileSync(programPath('0.1', 'mistakes/same-type.ts'), join(cwd, program))
    const { code, stdout } = await runWorkbench('grade echo --verbose', { cwd })
    expect(code).toBe(1)
    expect(stdout).toContain('(same-type)')
    const [, id = ''] = /npx workbench replay (\S+)/.exec(stdout) ?? []
    expect(id).toMatch(/^0\.1-/)
    expect((await runWorkbench(['replay', id], { cwd })).stdout).toMatch(/^✗ 0\.1 /m)
    await runWorkbench('reset echo', { cwd })
    expect(existsSync(join(cwd, `${program}.backup-1`))).toBe(true)
  })

  it('has known mistakes and an interview question', async () => {
    expect(await runJson('mistakes last-request')).toMatchObject([{ task: '0.1' }])
    expect((await runJson('interview --task echo'))[0].tasks).toContain('0.1')
  })
})
