import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks } from '../../lib/course/track/load.ts'
import { runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, track } from './workbench.ts'

describe.concurrent('start without a terminal', () => {
  it('makes a workspace, says so, and prints the list and where the programs are', async () => {
    const folder = createTempDir()
    const { code, stdout, stderr } = await runWorkbench(['start'], { cwd: folder })
    expect(code).toBe(0)
    expect(stderr).toBe(`Made a workspace for your programs: ${join(folder, 'gossip-workspace')}\n`)
    expect(stdout.match(/^ {2}. \d\.\d /gm)).toHaveLength(allTasks(track).length)
    expect(stdout).toContain(`Your programs are in ${join(folder, 'gossip-workspace')}\n`)
    expect(readFileSync(join(folder, learnerProgramPath), 'utf8')).toContain("from 'gossip-workbench'")
  })

  it('finds that workspace again, from within and from beside it, and says nothing', async () => {
    const folder = await createDirWithWorkspace()
    for (const cwd of [folder, join(folder, learnerProgramPath, '..')]) {
      expect(await runWorkbench(['start'], { cwd })).toMatchObject({ code: 0, stderr: '' })
    }
    expect(existsSync(join(folder, learnerProgramPath, '..', 'gossip-workspace'))).toBe(false)
  })

  it('puts back what is missing and never touches what is there', async () => {
    const folder = await createDirWithWorkspace()
    writeFileSync(join(folder, learnerProgramPath), '// mine\n')
    rmSync(join(folder, 'gossip-workspace', 'tsconfig.json'))
    const { stderr } = await runWorkbench(['start'], { cwd: folder })
    expect(stderr).toBe(`Added ${join('gossip-workspace', 'tsconfig.json')}, which was missing.\n`)
    expect(readFileSync(join(folder, learnerProgramPath), 'utf8')).toBe('// mine\n')
  })

  it('says in one sentence why it cannot make a workspace', async () => {
    const folder = createTempDir({ 'gossip-workspace': 'a file' })
    const { code, stdout, stderr } = await runWorkbench(['start'], { cwd: folder })
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
    expect(stderr).toMatch(
      /gossip-workspace.* cannot be made, because a file stands where it needs a folder\./,
    )
  })
})
