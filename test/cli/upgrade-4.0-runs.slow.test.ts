import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readRun } from '../../lib/course/workspace/runs.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { savedResultSchema, savedRunSchema } from '../../lib/submission/saved-run-schemas.ts'
import { runWorkbench } from './in-process.ts'
import { readStored, restoreWorkspace, storedPath } from './stored-runs.ts'

/** It saved three failures: 1.1 in Go, 1.3 with `--file stdio.js`, and 1.5 with the node API. */
const release = '4.0.0'

const getDiagram = (output: string) => output.split('\n\n')[0]

it('reads every run whole, and adds the kind of its build', async () => {
  const { workspace } = await restoreWorkspace(release)
  const names = readdirSync(storedPath(release, 'runs'))
  expect(names).toHaveLength(8)
  for (const name of names) {
    const { checksum: _, format, ...content } = JSON.parse(readStored(release, 'runs', name))
    expect(format).toBe(1)
    const build = content.run?.build
    if (build) {
      build.kind = name.startsWith('1.3') ? 'node-js' : 'node-api'
      build.code = build.code.replace(/^\/\/ Node\.js\n/, '')
    }
    const run = readRun(workspace, name.replace('.json', ''))
    expect(run).toStrictEqual(content)
    expect((name.includes('-last') ? savedResultSchema : savedRunSchema).safeParse(run).error).toBeUndefined()
  }
})

it.each([
  ['1.3', '--file stdio.js'],
  ['1.5', ''],
])('plays the same run in `replay %s %s`', async (task, option) => {
  const { code, stdout, stderr } = await runWorkbench(
    `replay ${task} ${option} --diagram`,
    await restoreWorkspace(release),
  )
  expect(code).toBe(1)
  expect(stderr).not.toContain('changed')
  expect(getDiagram(stdout)).toBe(getDiagram(readStored(release, `replay-${task}.txt`)))
})

describe.skipIf(!(await hasGoToolchain()))('a Go run', { timeout: 600_000 }, () => {
  const replay = 'replay 1.1-line-of-5-s1001-min --diagram'

  it("keeps its report and plan, and isn't said to be of another program", async () => {
    const { cwd } = await restoreWorkspace(release)
    const replayed = await runWorkbench(replay, { cwd })
    expect(replayed.code).toBe(1)
    expect(getDiagram(replayed.stdout)).toBe(getDiagram(readStored(release, 'replay-1.1.txt')))
    const reported = await runWorkbench('report 1.1', { cwd })
    expect(reported.code).toBe(0)
    expect(readFileSync(join(cwd, '1.1.html'), 'utf8')).toContain('n1 never sent 1111 to n2')
    expect(replayed.stderr + reported.stderr).not.toContain('changed')
  })

  it('is said to be of another program once it was saved again and edited', async () => {
    const { cwd } = await restoreWorkspace(release)
    await runWorkbench('grade 1.1 --seed 1', { cwd })
    expect((await runWorkbench('report 1.1', { cwd })).stderr).not.toMatch(/changed|reproduced/)
    appendFileSync(join(cwd, 'go-tasks/1.1-basic-broadcast/main.go'), '\nvar added = 1\n')
    expect((await runWorkbench(replay, { cwd })).stderr).toContain('The program has changed')
    expect((await runWorkbench('report 1.1', { cwd })).stderr).toMatch(/changed|can't be reproduced/)
  })
})
