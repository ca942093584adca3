import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createDirWithWorkspace } from './workbench.ts'

export const releases = ['3.2.2', '3.2.3']

/**
 * Each of `releases` graded `programs/` and wrote `runs/`: a pass of 0.1, a failure of 1.5, and a failure of 1.1 with
 * `--file other.ts`. `replay-<task>.txt` is its output for `replay <task> --diagram`.
 */
export const storedPath = (release: string, ...parts: string[]) =>
  join(import.meta.dirname, '../stored/runs', release, ...parts)

export const readStored = (release: string, ...parts: string[]) =>
  readFileSync(storedPath(release, ...parts), 'utf8')

/** Creates a workspace with a release's programs and runs, and an empty journal. */
export async function restoreWorkspace(release: string) {
  const cwd = join(await createDirWithWorkspace(), 'gossip-workspace')
  cpSync(storedPath(release, 'programs'), cwd, { recursive: true })
  cpSync(storedPath(release, 'runs'), join(cwd, '.workbench/runs'), { recursive: true })
  return { cwd, workspace: { folder: cwd } }
}
