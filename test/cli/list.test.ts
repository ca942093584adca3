import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { allTasks } from '../../lib/course/track/load.ts'
import { runJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, track } from './workbench.ts'

const listSchema = z.array(
  z.strictObject({
    task: z.string().regex(/^\d\.\d$/),
    slug: z.string().regex(/^[a-z0-9-]+$/),
    title: z.string().min(1),
    subtrack: z.string().min(1),
    level: z.enum(['beginner', 'intermediate', 'advanced']),
    status: z.enum(['new', 'started', 'passed']),
    setback: z.enum(['failed', 'inconclusive']).nullable(),
    partlyChecked: z.boolean(),
    solvedChallenges: z.array(z.string()),
    stars: z.int().min(0),
    file: z.string().nullable(),
  }),
)

const firstLines =
  /^0 Optional warm-up\n {4}0.1 Echo What You Are Sent +beginner · new\n\n1 Naive broadcast\n {4}1.1 Implement Basic Broadcast to All Nodes +beginner · new\n/

describe.concurrent('list', () => {
  it('lists all tasks by part, even without a workspace', async () => {
    const { code, stdout, stderr } = await runWorkbench('list', { cwd: createTempDir() })
    expect(code).toBe(0)
    expect(stdout).toMatch(firstLines)
    expect(stdout.match(/^ {4}\d\.\d /gm)).toEqual(allTasks(track).map(({ number }) => `    ${number} `))
    expect(stdout.endsWith(`\n\n0 of ${track.tasks.length} tasks passed.\n`)).toBe(true)
    expect(stderr).toContain('npx workbench start')
  })

  it('prints JSON of the documented shape', async () => {
    const listed = listSchema.parse(await runJson('list', { cwd: createTempDir() }))
    expect(listed.map(({ task }) => task)).toEqual(track.tasks.map(({ number }) => number))
    expect(listed[0]).toMatchObject({ task: '1.1', slug: 'basic-broadcast', status: 'new', file: null })
  })

  it.each([
    [['passed', 'failed'], 'failed'],
    [['failed', 'passed'], null],
  ])('reports the setback after the attempts %j', async (verdicts, setback) => {
    const lines = verdicts.map((verdict) =>
      JSON.stringify({ kind: 'attempt', task: '1.1', at: '', verdict, stars: 0, seed: 1 }),
    )
    const cwd = createTempDir({ '.workbench/attempts.jsonl': lines.join('\n') })
    expect((await runJson('list', { cwd }))[0]).toMatchObject({ status: 'passed', setback })
  })

  it('finds the workspace from its parent, its root and a subfolder', async () => {
    const folder = await createDirWithWorkspace()
    const workingDirs = [folder, join(folder, 'gossip-workspace'), join(folder, learnerProgramPath, '..')]
    for (const cwd of workingDirs)
      expect((await runJson('list', { cwd }))[0].file).toBe(join(folder, learnerProgramPath))
  })
})
