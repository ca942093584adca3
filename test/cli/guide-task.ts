import { cpSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { expect } from 'vitest'
import { commandLineOptions } from '../../bin/build/bundles.mjs'
import { sourceFiles } from '../../bin/build/source-digest.mjs'
import { addFiles } from '../course/track/exercises.ts'
import { readCodeBlock } from '../package/docs.ts'
import { repository } from '../package/npm.ts'
import { createTempDir, spawnWorkbench, track } from './workbench.ts'

/** Adds the example task of docs/writing-tasks.md to a copy of the workbench. */
export async function installGuideTask() {
  const installDir = createTempDir()
  for (const name of [...sourceFiles, 'bin', 'dist', 'exercises', 'solutions'])
    cpSync(join(repository, name), join(installDir, name), { recursive: true })
  for (const name of ['lib', 'node_modules'])
    symlinkSync(join(repository, name), join(installDir, name), 'junction')

  // A contributor who follows the guide has already taken its number and slug.
  const position = track.tasks.filter(({ subtrack }) => subtrack.number === 1).length + 1
  const number = `1.${position}`
  const folder = `1-naive-broadcast/${position}-guide-task`
  const { code, stderr } = await spawnWorkbench(['dev', 'new', number, 'guide-task'], { installDir })
  expect(code, stderr).toBe(0)

  const readCode = (index: number) => readCodeBlock('docs/writing-tasks.md', 'ts', index)
  const grader = `exercises/${folder}/grader`
  const solution = readCode(4)
  addFiles(installDir, {
    [`${grader}/scenarios.ts`]: readCode(0),
    [`${grader}/checks.ts`]: readCode(1),
    [`${grader}/example.ts`]: readCode(2),
    [`${grader}/grader.ts`]: readCode(3),
    [`solutions/${folder}/solution.ts`]: solution,
  })
  rmSync(join(installDir, 'solutions', folder, 'problem.ts'))

  // Bundling one grader is much faster than `npm run build`.
  await build({
    ...commandLineOptions,
    entryPoints: [join(installDir, grader, 'grader.ts')],
    outdir: join(installDir, 'dist', grader),
    write: true,
  })
  return { installDir, number, solution }
}
