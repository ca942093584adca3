import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { runWorkbench } from './in-process.ts'
import {
  createDirWithWorkspace,
  createTempDir,
  escapeSequence,
  learnerProgramPath,
  solutionPath,
  track,
} from './workbench.ts'

const hint = z.object({ task: z.literal('1.1'), level: z.int(), of: z.int(), text: z.string().min(1) })

describe.concurrent('show', () => {
  it('prints the task to be read without a terminal: no colour, no wide lines', async () => {
    const { code, stdout } = await runWorkbench(['show', 'basic-broadcast'])
    expect(code).toBe(0)
    expect(stdout).toMatch(/^1\.1 Implement Basic Broadcast to All Nodes \(beginner\)\n\n/)
    expect(stdout).toContain('── What is graded ──')
    expect(stdout).not.toMatch(escapeSequence)
    expect(stdout.split('\n').filter((line) => line.length > 80)).toEqual([])
  })

  it('leaves the details to --all, and has room in a small terminal with what says so', async () => {
    const { stdout, stderr } = await runWorkbench(['show', '1.1'])
    expect(stdout).not.toContain('## Details')
    expect(stderr).toContain('npx workbench show 1.1 --all')
    expect(`${stdout}${stderr}`.trimEnd().split('\n').length).toBeLessThan(24)
    const all = await runWorkbench(['show', '1.1', '--all'])
    expect(all.stderr).toBe('')
    expect(all.stdout).toMatch(/── What is graded ──[\s\S]*## Details[\s\S]*## Why it matters/)
  })
})

describe.concurrent('hint', () => {
  it('shows the next one each time it is asked in a workspace, first about what failed', async () => {
    const folder = await createDirWithWorkspace()
    const next = async () => {
      const { stdout } = await runWorkbench(['hint', '1.1', '--json'], { cwd: folder })
      return hint.parse(JSON.parse(stdout)).level
    }
    expect([await next(), await next()]).toEqual([1, 2])
    copyFileSync(solutionPath('mistakes/forwards-to-all-nodes.ts'), join(folder, learnerProgramPath))
    await runWorkbench(['grade', '1.1'], { cwd: folder })
    const { stdout } = await runWorkbench(['hint', '1.1'], { cwd: folder })
    expect(stdout).toMatch(/^Hint \d .*\nFor ✗ Nodes talk only to their neighbours\n\n/)
    expect(await next()).not.toBe(3)
  })

  it('needs no workspace, and gives the one that is asked for', async () => {
    const { stdout } = await runWorkbench(['hint', '1.1', '--level', '2', '--json'], { cwd: createTempDir() })
    expect(hint.parse(JSON.parse(stdout))).toMatchObject({ level: 2 })
  })

  it('as text says which it is, and on standard error how to get the next', async () => {
    const { stdout, stderr } = await runWorkbench(['hint', '1.1'], { cwd: createTempDir() })
    expect(stdout).toMatch(/^Hint 1 of \d+ for 1\.1 /)
    expect(stderr).toContain('npx workbench hint 1.1 --level 2')
  })
})

describe.concurrent('solution', () => {
  it('waits until the learner has passed', async () => {
    const { code, stdout, stderr } = await runWorkbench(['solution', '1.1'], {
      cwd: await createDirWithWorkspace(),
    })
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
    expect(stderr).toMatch(/^You have not passed 1\.1 yet\./)
  })

  it('is shown before that with --spoil, as a program that can be run', async () => {
    const { stdout } = await runWorkbench(['solution', '1.1', '--spoil'])
    expect(stdout).toMatch(/^\/\/ 1\.1 Implement Basic Broadcast to All Nodes: solutions\/.*\/solution\.ts\n/)
    const folder = createTempDir({ 'copied.ts': stdout })
    const run = await runWorkbench(['replay', '1.1-ring-of-6-s1', '--file', 'copied.ts'], { cwd: folder })
    expect(run.code).toBe(0)
  })

  it('brings its variants with --variants', async () => {
    const { stdout } = await runWorkbench(['solution', '1.1', '--spoil', '--variants'])
    expect(stdout.match(/^\/\/ 1\.1 .*/gm)?.length).toBeGreaterThanOrEqual(3)
  })
})

describe.concurrent('reset', () => {
  it('puts the stub back and keeps what was there', async () => {
    const folder = await createDirWithWorkspace()
    const stub = readFileSync(join(folder, learnerProgramPath), 'utf8')
    writeFileSync(join(folder, learnerProgramPath), '// mine\n')
    const { code, stdout } = await runWorkbench(['reset', '1.1'], { cwd: folder })
    expect(code).toBe(0)
    expect(readFileSync(join(folder, learnerProgramPath), 'utf8')).toBe(stub)
    const [, backup = ''] = /^What you had is kept in (.*)\.$/m.exec(stdout) ?? []
    expect(readFileSync(join(folder, backup), 'utf8')).toBe('// mine\n')
  })
})

describe.concurrent('status', () => {
  it('says where the learner is and what is next', async () => {
    const folder = await createDirWithWorkspace()
    await runWorkbench(['hint', '1.1'], { cwd: folder })
    const { code, stdout } = await runWorkbench(['status'], { cwd: folder })
    expect(code).toBe(0)
    const total = track.tasks.length
    expect(stdout).toContain(`Workspace: ${join(folder, 'gossip-workspace')}\n0 of ${total} tasks passed.`)
    expect(stdout).toMatch(/1\.1 Implement .* started\n.*\n +0 attempts; 1 of \d+ hints seen\n/)
    expect(stdout).toMatch(/\nNext: npx workbench grade 1\.1\n$/)
  })

  it('tells of a progress file that had to be set aside, on standard error', async () => {
    const folder = await createDirWithWorkspace()
    await runWorkbench(['hint', '1.1'], { cwd: folder })
    writeFileSync(join(folder, 'gossip-workspace', '.workbench', 'progress.json'), '{"version": 1, "co')
    const { code, stdout, stderr } = await runWorkbench(['status'], { cwd: folder })
    expect(code).toBe(0)
    expect(stderr).toMatch(/progress\.json is damaged.* kept as /)
    expect(stdout).toMatch(/1 of \d+ hints seen/)
  })
})
