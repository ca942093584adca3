import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createPlaygroundServices } from '../../lib/cli/playground.ts'
import { createTempDir } from './workbench.ts'

it.each(['deleted.ts', 'deleted.go'])('names the missing file %s without its folder', async (name) => {
  const folder = createTempDir({})
  const { build } = createPlaygroundServices({ folder }, folder, () => expect.unreachable())
  expect(await build(join(folder, name))).toMatchObject({ problem: { message: `${name} no longer exists.` } })
})
