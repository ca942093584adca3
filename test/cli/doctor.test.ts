import { describe, expect, it } from 'vitest'
import { createDirWithWorkspace, createTempDir, spawnWorkbench } from './workbench.ts'

describe.concurrent('doctor', () => {
  it('passes on a healthy installation', async () => {
    const cwd = await createDirWithWorkspace()
    await spawnWorkbench(['list'], { cwd })
    const { code, stdout, stderr } = await spawnWorkbench(['doctor'], {
      cwd,
      env: { EDITOR: 'my-editor -w' },
    })
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    expect(stdout).toContain(`ok      Node ${process.versions.node}\n`)
    expect(stdout).toMatch(/^ok .*sandbox/m)
    expect(stdout).toMatch(/^ok .*workspace/m)
    expect(stdout).toMatch(/^ok .*my-editor -w/m)
    expect(stdout).not.toMatch(/^not ok/m)
  })

  it("exits with 3 if the workspace isn't writable", async () => {
    const cwd = createTempDir({ 'gossip-workspace/.workbench/tmp': 'a file in the way' })
    const { code, stdout } = await spawnWorkbench(['doctor'], { cwd })
    expect(code).toBe(3)
    expect(stdout.match(/^not ok/gm)).toHaveLength(2)
  })

  it('exits with 3 for a broken link, instead of repairing it', async () => {
    const { code, stdout } = await spawnWorkbench(['doctor'], { cwd: await createDirWithWorkspace() })
    expect(code).toBe(3)
    expect(stdout.match(/^not ok.*/gm)).toEqual([expect.stringContaining('linked')])
  })

  it('reports a missing workspace as a note', async () => {
    const { code, stdout } = await spawnWorkbench(['doctor'], { cwd: createTempDir() })
    expect(code).toBe(0)
    expect(stdout).toMatch(/^note .*workspace/m)
  })
})
