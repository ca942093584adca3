import { copyFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, track } from './workbench.ts'

const solutions = join(findPackageRoot(), 'solutions', '0-warm-up', '1-echo')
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
    copyFileSync(join(solutions, 'solution.ts'), join(cwd, program))
    const result = await runWorkbench(['grade', '0.1'], { cwd })
    expect(result.code).toBe(0)
    expect(result.stdout).toMatch(/^✓ 0\.1 /)
    const { stdout: list } = await runWorkbench(['list'], { cwd })
    expect(list).toMatch(/^ {2}✓ 0\.1 Echo What You Are Sent .* passed$/m)
    const nonePassed = `\n0 of ${track.tasks.length} tasks passed.\n`
    expect(list.endsWith(nonePassed)).toBe(true)
    const { stdout: status } = await runWorkbench(['status'], { cwd })
    expect(status).toContain(nonePassed)
    expect(status).toMatch(/\nNext: npx workbench show 1\.1\n$/)
    const { stdout: solution } = await runWorkbench(['solution', 'echo'], { cwd })
    expect(solution).toContain("type: 'echo_ok'")
  })

  it('supports replay and reset', async () => {
    const cwd = await createDirWithWorkspace()
    copyFileSync(join(solutions, 'mistakes', 'same-type.ts'), join(cwd, program))
    const { code, stdout } = await runWorkbench(['grade', 'echo', '--verbose'], { cwd })
    expect(code).toBe(1)
    expect(stdout).toContain('(same-type)')
    const [, id = ''] = /npx workbench replay (\S+)/.exec(stdout) ?? []
    expect(id).toMatch(/^0\.1-/)
    expect((await runWorkbench(['replay', id], { cwd })).stdout).toMatch(/^✗ 0\.1 /m)
    await runWorkbench(['reset', 'echo'], { cwd })
    expect(existsSync(join(cwd, `${program}.backup-1`))).toBe(true)
  })

  it('has known mistakes', async () => {
    const { code, stdout } = await runWorkbench(['mistakes', 'last-request'])
    expect(code).toBe(0)
    expect(stdout).toContain('npx workbench mistakes last-request --task 0.1 --run')
  })

  it('has an interview question', async () => {
    const { code, stdout } = await runWorkbench(['interview', '--task', 'echo'])
    expect(code).toBe(0)
    expect(stdout).toMatch(/^Tasks? .*0\.1/m)
  })
})
