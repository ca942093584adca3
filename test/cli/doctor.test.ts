import { spawn, spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import {
  createDirWithWorkspace,
  createTempDir,
  executable,
  spawnWorkbench,
  waitForExit,
} from './workbench.ts'

const canMount = spawnSync('unshare', ['-rm', 'mount', '-t', 'tmpfs', 'none', createTempDir()]).status === 0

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
    const cwd = createTempDir({
      'gossip-workspace/.workbench/gossip-workbench.txt': '',
      'gossip-workspace/.workbench/tmp': 'a file in the way',
    })
    const { code, stdout } = await spawnWorkbench(['doctor'], { cwd })
    expect(code).toBe(3)
    expect(stdout.match(/^not ok/gm)).toHaveLength(2)
  })

  it('exits with 3 for a broken link, instead of repairing it', async () => {
    const { code, stdout } = await spawnWorkbench(['doctor'], { cwd: await createDirWithWorkspace() })
    expect(code).toBe(3)
    expect(stdout.match(/^not ok.*/gm)).toEqual([expect.stringContaining('linked')])
  })

  it.skipIf(!canMount)('exits with 3 on a full disk', async () => {
    const script =
      'mount -t tmpfs -o size=2m none "$0" && cd "$0" && "$@" start && ! cat /dev/zero >fill && "$@" doctor'
    const args = ['-rm', 'sh', '-c', script, createTempDir(), process.execPath, executable]
    const { code, stdout } = await waitForExit(spawn('unshare', args))
    expect(code).toBe(3)
    expect(stdout).toMatch(/disk\s+is\s+full/)
  })

  it('reports a missing workspace as a note', async () => {
    const { code, stdout } = await spawnWorkbench(['doctor'], { cwd: createTempDir() })
    expect(code).toBe(0)
    expect(stdout).toMatch(/^note .*workspace/m)
  })
})
