import { copyFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import {
  collapseWhitespace,
  createDirWithWorkspace,
  createTempDir,
  learnerProgramPath,
  solutionPath,
} from './workbench.ts'

/**
 * Grades a program that keeps values to itself. Returns the arguments that name its smallest run, in the folder where it
 * was graded, and how to put another program in its place.
 */
async function gradedKeeper(folder: string, { file }: { file?: string } = {}) {
  const own = join(folder, file ?? learnerProgramPath)
  const become = (name: string) => copyFileSync(solutionPath(name), own)
  const named = file === undefined ? [] : ['--file', file]
  become('mistakes/never-forwards.ts')
  const { stdout } = await runWorkbench(['grade', '1.1', ...named], { cwd: folder })
  const [, id = ''] = /npx workbench replay (\S+-min)/.exec(stdout) ?? []
  expect(id).toMatch(/^1\.1-/)
  return { id, become, ask: (command: string) => runWorkbench([command, id, ...named], { cwd: folder }) }
}

const changed = /^The program has changed since this run was kept\./

describe.concurrent('a run that was made smaller', () => {
  it.each([
    ['the learner’s own program', {}],
    ['another file', { file: 'tour.ts' }],
  ])('is the same run for %s when that has changed, and says so', async (_, named) => {
    const { become, ask } = await gradedKeeper(await createDirWithWorkspace(), named)
    const before = await ask('trace')
    expect(before).toMatchObject({ code: 0, stderr: '' })
    become('solution.ts')
    const after = await ask('trace')
    expect(after.stderr).toMatch(changed)
    const network = /^Network: .*$/m.exec(before.stdout)?.[0]
    expect(network).toBe('Network: n1-n2')
    expect(after.stdout).toContain(network)
    const replayed = await ask('replay')
    expect(replayed).toMatchObject({ code: 0, stderr: after.stderr })
    expect(collapseWhitespace(replayed.stdout)).toMatch(/2 of 2 nodes know .* No failures in this run/)
  })

  it('is made anew where nothing is kept of it, and says so', async () => {
    const folder = await createDirWithWorkspace()
    const { id, ask } = await gradedKeeper(folder)
    const before = await ask('trace')
    rmSync(join(folder, 'gossip-workspace', '.workbench', 'runs'), { recursive: true })
    const after = await ask('trace')
    expect(after).toMatchObject({ code: 0, stdout: before.stdout })
    expect(after.stderr).toMatch(new RegExp(`^No run is kept as ${id}, .* Grade the program again`))
  })

  it('says outside a workspace how to have one kept', async () => {
    const { ask } = await gradedKeeper(createTempDir(), { file: 'tour.ts' })
    expect((await ask('replay')).stderr).toContain('`npx workbench start`')
  })
})
