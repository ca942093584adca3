// Graders are compiled into dist/, but task texts are read from the clone. This keeps one process from mixing versions.
import { readFileSync, statSync } from 'node:fs'
import { UserError } from '../../common/user-error.ts'
import { adviseRebuild } from './advice.ts'
import { hasChanged, hasPackages, isClone, readSourceStamps, type SourceStamp } from './inspect-build.ts'

/** The build that this process loaded, if it runs from a clone. */
let loaded: { root: string; stamps: SourceStamp[] | undefined; checkedAt: number } | undefined

/** Entry points call this first. Throws a UserError that names the command that rebuilds a stale clone. */
export function requireCurrentBuild(root: string): void {
  if (!isClone(root)) return
  const build = { root, checkedAt: Date.now(), stamps: readSourceStamps(root) }
  const problem = findBuildProblem(root, build.stamps)
  if (problem !== undefined) throw new UserError('stale-build', problem, 3)
  loaded = build
}

/** Compares a clone with the stamps of a build. Returns undefined if the build is current. */
function findBuildProblem(root: string, stamps: SourceStamp[] | undefined): string | undefined {
  const changed = (stamps ?? []).filter((stamp) => hasChanged(root, stamp)).map(([file]) => file)
  if (!hasPackages(root) || changed.includes('package-lock.json'))
    return `The workbench's packages are missing or out of date.\n${adviseRebuild(root, 'npm ci && npm run build')}`
  const advice = adviseRebuild(root, 'npm run build')
  if (stamps === undefined) return `The workbench's build is incomplete.\n${advice}`
  if (changed.length === 0) return undefined
  return `The workbench's build is out of date, because ${changed[0]} changed.\n${advice}`
}

/** Returns an error if the clone was updated under this process. That also explains errors such as a missing chunk. */
export function detectUpdate(): UserError | undefined {
  if (loaded === undefined || findBuildProblem(loaded.root, loaded.stamps) === undefined) return undefined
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
