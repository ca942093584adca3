import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { expectUsageError, runJson, runWorkbench } from './in-process.ts'
import {
  createDirWithWorkspace,
  createTempDir,
  escapeSequence,
  learnerProgramPath,
  measureWidth,
  solutionPath,
  track,
} from './workbench.ts'

const hintSchema = z.object({ task: z.literal('1.1'), level: z.int(), of: z.int(), text: z.string().min(1) })

describe.concurrent('show', () => {
  it('prints plain text that fits in 80 columns', async () => {
    const { code, stdout } = await runWorkbench('show basic-broadcast')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^1\.1 Implement Basic Broadcast to All Nodes \(beginner\)\n/)
    expect(stdout).toMatch(
      /\nYou'll build .*── Problem ──.*Demonstration.*── Idea ──.*Predict:.*── Goal ──.*── Checks /s,
    )
    expect(stdout).not.toMatch(/^✗/m)
    expect(stdout).not.toMatch(escapeSequence)
    expect(measureWidth(stdout)).toBeLessThanOrEqual(80)
  })

  it('shows the details only with --all', async () => {
    const { stdout, stderr } = await runWorkbench('show 1.1')
    expect(stdout).not.toContain('## Details')
    expect(stderr).toContain('npx workbench show 1.1 --all')
    const all = await runWorkbench('show 1.1 --all')
    expect(all.stderr).toBe('')
    expect(all.stdout).toMatch(/── .+ ──.*## Details.*## In practice/s)
  })

  it("doesn't mark a star in the details as earned", async () => {
    const { stdout } = await runWorkbench('show 5.1 --all')
    expect(stdout).toContain('### ☆ A message mentions')
    expect(stdout).not.toContain('★')
  })
})

describe.concurrent('hint', () => {
  it('follows the failure of a program outside the workspace, with the command that its report prints', async () => {
    const cwd = await createDirWithWorkspace()
    const file = join(solutionPath('1.1'), '../mistakes/type-coercion.ts')
    const { stdout } = await runWorkbench(['grade', '1.1', '--file', file], { cwd })
    const hint = await runJson(/workbench (hint .*)/.exec(stdout)?.[1] ?? '', { cwd })
    expect(hintSchema.parse(hint).text).toContain('unusual key or value')
  })

  it('advances on each call, and prefers hints about failed checks', async () => {
    const cwd = await createDirWithWorkspace()
    const nextHintLevel = async () => hintSchema.parse(await runJson('hint 1.1', { cwd })).level
    expect([await nextHintLevel(), await nextHintLevel()]).toEqual([1, 2])
    copyFileSync(solutionPath('mistakes/ignores-topology.ts'), join(cwd, learnerProgramPath))
    await runWorkbench('grade 1.1', { cwd })
    const { stdout } = await runWorkbench('hint 1.1', { cwd })
    expect(stdout).toMatch(/^Hint for .*\nFor ✗ Sends only to neighbors\n\n/)
    expect(await nextHintLevel()).not.toBe(3)
  })

  it('names a hint by its topic, and keeps --level in a fixed order', async () => {
    const cwd = await createDirWithWorkspace()
    copyFileSync(solutionPath('mistakes/ignores-topology.ts'), join(cwd, learnerProgramPath))
    await runWorkbench('grade 1.1', { cwd })
    const first = await runWorkbench('hint 1.1', { cwd })
    expect(first.stdout).toMatch(
      /^Hint for 1\.1: Finding the neighbors \(nudge\)\nFor ✗ Sends only to neighbors/,
    )
    expect(first.stderr).toMatch(/Next hint: npx workbench hint 1\.1$/m)
    expect((await runWorkbench('hint 1.1 --level 1', { cwd })).stdout).toMatch(
      /^Hint for 1\.1: Getting started/,
    )
  })

  it('starts with the first hint after the stub is graded', async () => {
    const cwd = await createDirWithWorkspace()
    await runWorkbench('grade 1.1', { cwd })
    expect(hintSchema.parse(await runJson('hint 1.1', { cwd })).level).toBe(1)
  })

  it('shows the requested level, even without a workspace', async () => {
    expect(hintSchema.parse(await runJson('hint 1.1 --level 2')).level).toBe(2)
  })

  it('leads on to the next hint without a workspace', async () => {
    const { stderr } = await runWorkbench('hint 1.1 --level 2', { cwd: createTempDir() })
    expect(stderr).toContain('hint 1.1 --level 3')
  })

  it('prints the topic and the command for the next hint', async () => {
    const { stdout, stderr } = await runWorkbench('hint 1.1', { cwd: createTempDir() })
    expect(stdout).toMatch(/^Hint for 1\.1: Getting started/)
    expect(stderr).toContain('npx workbench hint 1.1 --level 2')
  })
})

describe.concurrent('solution', () => {
  it('is locked until the task is passed', async () => {
    await expectUsageError('solution 1.1', 'not-passed', await createDirWithWorkspace())
  })

  it('prints a runnable program with --spoil', async () => {
    const { stdout } = await runWorkbench('solution 1.1 --spoil')
    expect(stdout).toMatch(
      /^\/\/ 1\.1 Implement Basic Broadcast to All Nodes\n\/\/ solutions\/.*\/solution\.ts\n/,
    )
    const cwd = createTempDir({ 'copied.ts': stdout })
    const run = await runWorkbench('replay 1.1-ring-of-6-s1 --file copied.ts', { cwd })
    expect(run.code).toBe(0)
  })

  it('lists the other designs, and prints one by name', async () => {
    const { stderr } = await runWorkbench('solution 1.1 --spoil')
    expect(stderr).toMatch(/acked-flood +Floods by RPC/)
    const { stdout } = await runWorkbench(/workbench (solution .*)/.exec(stderr)?.[1] ?? '')
    expect(stdout.match(/(?<=^\/\/ solutions.*\/)[^/\n]+$/gm)).toEqual(['acked-flood.ts'])
    await expectUsageError('solution 1.1 nonsense --spoil', 'unknown-design')
  })

  it('lists the design for the stars first', async () => {
    const { stderr } = await runWorkbench('solution 2.3 --spoil')
    expect(stderr.match(/(?<=^ +)[\w-]+(?= {2})/gm)?.[0]).toBe('stars')
  })

  it('includes alternative solutions with --variants', async () => {
    const { stdout } = await runWorkbench('solution 1.1 --spoil --variants')
    expect(stdout.match(/^\/\/ 1\.1 .*/gm)?.length).toBeGreaterThanOrEqual(3)
  })
})

describe.concurrent('reset', () => {
  it("restores the stub and backs up the learner's file", async () => {
    const cwd = await createDirWithWorkspace()
    const stub = readFileSync(join(cwd, learnerProgramPath), 'utf8')
    writeFileSync(join(cwd, learnerProgramPath), '// mine\n')
    const { code, stdout } = await runWorkbench('reset 1.1', { cwd })
    expect(code).toBe(0)
    expect(readFileSync(join(cwd, learnerProgramPath), 'utf8')).toBe(stub)
    const [backup = ''] = /\S+\.backup-\d+/.exec(stdout) ?? []
    expect(readFileSync(join(cwd, backup), 'utf8')).toBe('// mine\n')
  })
})

it.concurrent.for(['start', 'reset 1.1', 'grade 1.1'])(
  '%s silently updates old type declarations, and adds their guide',
  async (command) => {
    const cwd = await createDirWithWorkspace()
    const file = join(cwd, 'gossip-workspace/.workbench/types/gossip-workbench.d.ts')
    const current = readFileSync(file, 'utf8')
    writeFileSync(file, 'export interface Node {}\n')
    const page = join(file, '../node-api.md')
    rmSync(page)
    const { stdout, stderr } = await runWorkbench(command, { cwd })
    expect(readFileSync(file, 'utf8')).toBe(current)
    expect(readFileSync(page, 'utf8')).toMatch(/^# The node API/)
    expect(stdout + stderr).not.toContain('.d.ts')
  },
)

it('grades a program that has type errors', async () => {
  const source = `import type { Node } from 'gossip-workbench'
export default (node: Node<'0.1'>) => node.on('echo', (body: number) => ({ type: 'echo_ok', echo: body.echo }))`
  const cwd = await createDirWithWorkspace({ 'echo.ts': source })
  expect(await runWorkbench('grade 0.1 --file echo.ts', { cwd })).toMatchObject({ code: 0 })
})

describe.concurrent('status', () => {
  it('shows progress and the next step', async () => {
    const cwd = await createDirWithWorkspace()
    await runWorkbench('hint 1.1', { cwd })
    const { code, stdout } = await runWorkbench('status', { cwd })
    expect(code).toBe(0)
    const total = track.tasks.length
    expect(stdout).toContain(`${join(cwd, 'gossip-workspace')}\n0 of ${total} `)
    expect(stdout).toMatch(/1\.1 Implement .* new\n.*\n +1 of \d+ hints seen\n/)
    expect(stdout).toMatch(/\nNext: npx workbench show 1\.1\n$/)
    writeFileSync(join(cwd, learnerProgramPath), '(')
    await runWorkbench('grade 1.1', { cwd })
    expect((await runWorkbench('status', { cwd })).stdout).toMatch(/\nNext: npx workbench grade 1\.1\n$/)
  })
})
