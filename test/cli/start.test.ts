import { existsSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { checkWorkspace } from '../../lib/cli/commands/doctor/health-checks.ts'
import { allTasks } from '../../lib/course/track/load.ts'
import { isWindows } from '../support/platform.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, track } from './workbench.ts'

describe.concurrent('start without a terminal', () => {
  it('creates a workspace, and prints its path and the task list', async () => {
    const folder = createTempDir()
    const { code, stdout, stderr } = await runWorkbench('start', { cwd: folder })
    expect(code).toBe(0)
    expect(stderr).toContain(join(folder, 'gossip-workspace'))
    expect(stdout.match(/^ {2}. \d\.\d /gm)).toHaveLength(allTasks(track).length)
    expect(stdout).toContain(join(folder, 'gossip-workspace'))
    expect(readFileSync(join(folder, learnerProgramPath), 'utf8')).toContain("from 'gossip-workbench'")
  })

  it('reuses an existing workspace, from its parent or a subfolder', async () => {
    const folder = await createDirWithWorkspace()
    for (const cwd of [folder, join(folder, learnerProgramPath, '..')]) {
      expect(await runWorkbench('start', { cwd })).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(/^The interactive UI didn't open.*\n$/),
      })
    }
    expect(existsSync(join(folder, learnerProgramPath, '..', 'gossip-workspace'))).toBe(false)
  })

  it('restores missing files and leaves existing ones alone', async () => {
    const folder = await createDirWithWorkspace()
    writeFileSync(join(folder, learnerProgramPath), '// mine\n')
    rmSync(join(folder, 'gossip-workspace', 'tsconfig.json'))
    const { stderr } = await runWorkbench('start', { cwd: folder })
    expect(stderr).toMatch(/^.*tsconfig\.json.*\nThe interactive UI.*\n$/)
    expect(readFileSync(join(folder, learnerProgramPath), 'utf8')).toBe('// mine\n')
  })

  it.skipIf(isWindows).each([
    ['1-naive-broadcast/1-basic-broadcast.ts', true],
    ['1-naive-broadcast', true],
    ['tsconfig.json', true],
    ['package.json', true],
    ['.workbench/link/package.json', true],
    ['.workbench/.gitignore', false],
    ['.workbench/types/node-api.md', false],
  ])('keeps %s if it is a broken link, and restores the other tasks', async (name, isReported) => {
    const folder = await createDirWithWorkspace()
    const link = join(folder, 'gossip-workspace', name)
    const otherTask = join(folder, 'gossip-workspace/4-epidemic-crdts/1-gset.ts')
    const target = join(folder, 'unmounted')
    await runWorkbench('start', { cwd: folder })
    rmSync(otherTask)
    rmSync(link, { recursive: true })
    symlinkSync(target, link)
    const { code, stderr } = await runWorkbench('start', { cwd: folder })
    expect(code).toBe(0)
    expect(readlinkSync(link)).toBe(target)
    expect(existsSync(target)).toBe(false)
    expect(existsSync(otherTask)).toBe(true)
    expect(stderr.split('\n').filter((line) => line.includes(name))).toHaveLength(isReported ? 1 : 0)
  })

  it.each(['.', '1-naive-broadcast'])(
    'recreates a deleted .workbench in place, from %s',
    async (subfolder) => {
      const program = '1-naive-broadcast/1-basic-broadcast.ts'
      const folder = createTempDir({ [program]: '// mine\n' })
      const cwd = join(folder, subfolder)
      expect(checkWorkspace(cwd).kind).toBe('error')
      await runWorkbench('start', { cwd })
      expect(existsSync(join(cwd, 'gossip-workspace'))).toBe(false)
      expect(checkWorkspace(folder).kind).toBe('ok')
      expect(readFileSync(join(folder, program), 'utf8')).toBe('// mine\n')
    },
  )

  it('fails if a file is in the way of the workspace', async () => {
    await expectUsageError('start', 'folder-in-use', createTempDir({ 'gossip-workspace': 'a file' }))
  })
})
