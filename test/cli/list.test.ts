import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { allTasks } from '../../lib/course/track/load.ts'
import { runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath, track } from './workbench.ts'

const entries = z.array(
  z.strictObject({
    task: z.string().regex(/^\d\.\d$/),
    slug: z.string().regex(/^[a-z0-9-]+$/),
    title: z.string().min(1),
    subtrack: z.string().min(1),
    level: z.enum(['beginner', 'intermediate', 'advanced']),
    status: z.enum(['new', 'started', 'passed']),
    stars: z.int().min(0),
    file: z.string().nullable(),
  }),
)

const beginning =
  /^0 Optional warm-up\n {4}0.1 Echo What You Are Sent +beginner · new\n\n1 Naive broadcast\n {4}1.1 Implement Basic Broadcast to All Nodes +beginner · new\n/

describe.concurrent('list', () => {
  it('names all tasks in order, each part under its title, without a workspace', async () => {
    const { code, stdout, stderr } = await runWorkbench(['list'], { cwd: createTempDir() })
    expect(code).toBe(0)
    expect(stdout).toMatch(beginning)
    expect(stdout.match(/^ {4}\d\.\d /gm)).toEqual(allTasks(track).map(({ number }) => `    ${number} `))
    expect(stdout.endsWith(`\n\n0 of ${track.tasks.length} tasks passed.\n`)).toBe(true)
    expect(stderr).toMatch(/^There is no workspace .* `npx workbench start` makes one\.\n$/)
  })

  it('prints JSON of the documented shape', async () => {
    const { stdout } = await runWorkbench(['list', '--json'], { cwd: createTempDir() })
    const listed = entries.parse(JSON.parse(stdout))
    expect(listed.map(({ task }) => task)).toEqual(track.tasks.map(({ number }) => number))
    expect(listed[0]).toMatchObject({ task: '1.1', slug: 'basic-broadcast', status: 'new', file: null })
  })

  it('names the learner’s file in a workspace, also from the folder that holds it and from below', async () => {
    const folder = await createDirWithWorkspace()
    const places = [folder, join(folder, 'gossip-workspace'), join(folder, learnerProgramPath, '..')]
    const lists = await Promise.all(places.map((cwd) => runWorkbench(['list', '--json'], { cwd })))
    const files = lists.map(({ stdout }) => entries.parse(JSON.parse(stdout))[0]?.file)
    expect(files).toEqual(places.map(() => join(folder, learnerProgramPath)))
  })
})
