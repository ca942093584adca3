import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { resolvePackageBin } from '../../../bin/build/modules.mjs'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { createWorkspace } from '../../../lib/course/workspace/create.ts'
import { typesFile } from '../../../lib/course/workspace/ownership.ts'
import { addFiles, createTempFolder } from '../track/exercises.ts'

/** Returns tsc's output for a new workspace with extra `files`. It's empty on success. */
export async function typeCheck(declarations: string, files: { [path: string]: string }): Promise<string> {
  const root = createTempFolder()
  const { folder } = createWorkspace(join(root, 'learner'), loadTrack())
  addFiles(folder, { [typesFile]: declarations, ...files })
  const argv = [resolvePackageBin('typescript', 'tsc'), '--noEmit', '-p', folder]
  return promisify(execFile)(process.execPath, argv, { cwd: folder }).then(
    ({ stdout }) => stdout,
    ({ stdout }) => stdout,
  )
}
