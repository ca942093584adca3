import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createPlaygroundServices } from '../../../lib/cli/tui-services/playground.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath } from '../workbench.ts'

it.each(['deleted.ts', 'deleted.go'])('names the missing file %s without its folder', async (name) => {
  const folder = createTempDir({})
  const { build } = createPlaygroundServices({ folder }, folder, () => expect.unreachable())
  expect(await build(join(folder, name))).toMatchObject({ error: { message: `${name} no longer exists.` } })
})

it("names a task's missing file by its relative path", async () => {
  const cwd = await createDirWithWorkspace()
  rmSync(join(cwd, learnerProgramPath))
  const workspace = { folder: join(cwd, 'gossip-workspace') }
  const { load } = createPlaygroundServices(workspace, cwd, () => expect.unreachable())
  const task = allTasks(loadTrack(findPackageRoot())).find(({ number }) => number === '1.1') as Task
  await expect(load(task, undefined)).rejects.toMatchObject({
    code: 'no-file',
    message: expect.stringMatching(/^gossip-workspace/),
  })
})
