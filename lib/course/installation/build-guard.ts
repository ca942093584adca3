// Graders are compiled into dist/, but task texts are read from the clone. This keeps one process from mixing versions.
import { readFileSync, statSync } from 'node:fs'
import { UserError } from '../../common/user-error.ts'
import { adviseRebuild } from './advice.ts'
import {
  type BuildState,
  inspectBuild,
  isClone,
  readSourceStamps,
  type SourceStamp,
} from './inspect-build.ts'

/** The build that this process loaded, if it runs from a clone. */
let loaded: { root: string; stamps: SourceStamp[] | undefined; checkedAt: number } | undefined

/** Entry points call this first. Throws a UserError that names the command that rebuilds a stale clone. */
export function requireCurrentBuild(root: string): void {
  if (!isClone(root)) return
  const build = { root, checkedAt: Date.now(), stamps: readSourceStamps(root) }
  const problem = describeProblem(root, inspectBuild(root, build.stamps))
  if (problem !== undefined) throw new UserError('stale-build', problem, 3)
  loaded = build
}

function describeProblem(root: string, state: BuildState): string | undefined {
  switch (state.kind) {
    case 'current':
      return undefined
    case 'incomplete':
      return `The workbench's build is incomplete.\n${adviseRebuild(root, 'npm run build')}`
    case 'needs-packages':
      return `The workbench's packages are missing or out of date.\n${adviseRebuild(root, 'npm ci && npm run build')}`
    case 'stale':
      return `The workbench's build is out of date, because ${state.file} changed.\n${adviseRebuild(root, 'npm run build')}`
  }
}

/** Returns an error if the clone was updated under this process. That also explains errors such as a missing chunk. */
export function detectUpdate(): UserError | undefined {
  if (loaded === undefined || inspectBuild(loaded.root, loaded.stamps).kind === 'current') return undefined
  return new UserError('updated', 'The workbench was updated while it was running. Restart it.', 3)
}

/** Throws a UserError if one of the installation's `files` may be from another version than this process. */
export function rejectUpdatedFiles(...files: string[]): void {
  if (loaded === undefined) return
  const { checkedAt } = loaded
  const isUntouched = (file: string) =>
    (statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? Infinity) < checkedAt
  const update = files.every(isUntouched) ? undefined : detectUpdate()
  if (update) throw update
}

export function readCourseFile(file: string): string {
  rejectUpdatedFiles(file)
  return readFileSync(file, 'utf8')
}
