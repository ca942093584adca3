import { renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { computeSourceDigest, digestFile, isDistCurrent } from '../../bin/build/source-digest.mjs'
import { createTempDir } from '../cli/workbench.ts'

const sources = [
  'bin/a.ts',
  'lib/deep/a.ts',
  'exercises/a.ts',
  'solutions/a.ts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
]

function createBuiltRepository(): string {
  const root = createTempDir(Object.fromEntries([...sources, digestFile].map((file) => [file, 'old'])))
  writeFileSync(join(root, digestFile), computeSourceDigest(root))
  expect(isDistCurrent(root)).toBe(true)
  return root
}

it.each([...sources, 'lib/added.ts'])('dist/ is stale after writing %s', (file) => {
  const root = createBuiltRepository()
  writeFileSync(join(root, file), 'new')
  expect(isDistCurrent(root)).toBe(false)
})

it.each(['lib/deep/a.ts', 'dist'])('dist/ is stale after deleting %s', (file) => {
  const root = createBuiltRepository()
  rmSync(join(root, file), { recursive: true })
  expect(isDistCurrent(root)).toBe(false)
})

it('dist/ is stale after renaming a source', () => {
  const root = createBuiltRepository()
  renameSync(join(root, 'exercises/a.ts'), join(root, 'exercises/b.ts'))
  expect(isDistCurrent(root)).toBe(false)
})
