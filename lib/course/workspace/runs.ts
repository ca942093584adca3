import { hash } from 'node:crypto'
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { ignoreUserError } from '../../common/user-error.ts'
import type { Task } from '../track/task.ts'
import { findTaskFileLanguage } from './current-program.ts'
import { withDiskErrors } from './disk-error.ts'
import { isFolder, resolveLinks } from './paths.ts'
import { computeChecksum, upgradeRun } from './upgrade-run.ts'
import { readVersionedFile } from './versioned-file.ts'
import { cachePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Raise this when a saved run's fields change, and convert the previous format in `upgradeRun`. */
const format = 2

/**
 * Saves `data` to `.workbench/runs/<id>.json` and deletes the oldest runs beyond `maxRuns` or `maxBytes`. Throws a
 * UserError instead of replacing a file of a newer format.
 */
export function saveRun(workspace: Workspace, id: string, data: object): void {
  const path = getRunPath(workspace, id)
  if (path === undefined) throw new Error(`Invalid run ID "${id}". Use letters, digits, ".", "_" and "-".`)
  readVersionedFile(path, format)
  const fields = { format, ...data }
  // Skip fsync, because a lost run can be reproduced from its seed.
  writeFileAtomic(workspace, path, JSON.stringify({ checksum: computeChecksum(fields), ...fields }), {
    durable: false,
  })
  prune(cachePath(workspace, 'runs'), `${id}.json`)
}

/**
 * Returns undefined if the run is missing, truncated or edited, and throws a UserError if its format is newer. `id` may
 * be arbitrary user input.
 */
export function readRun(workspace: Workspace, id: string): unknown {
  const path = getRunPath(workspace, id)
  const saved = path === undefined ? undefined : readVersionedFile(path, format)
  if (saved === undefined) return undefined
  const { checksum, format: savedFormat, ...data } = saved
  try {
    if (savedFormat !== format) return upgradeRun(saved)
    return checksum === computeChecksum({ format, ...data }) ? data : undefined
  } catch (error) {
    // An edited file can be nested too deeply to serialize.
    if (error instanceof RangeError) return undefined
    throw error
  }
}

/** When the run was saved, or undefined if it isn't. */
export function readRunTime(workspace: Workspace, id: string): number | undefined {
  const path = getRunPath(workspace, id)
  return path !== undefined && existsSync(path)
    ? statSync(path, { throwIfNoEntry: false })?.mtimeMs
    : undefined
}

/** The ID under which a program's run is saved, so that a task's programs don't overwrite each other's. */
export function getRunKey(
  id: string,
  { task, file, workspace }: { task: Task; file: string; workspace?: Workspace },
): string {
  const language = workspace && findTaskFileLanguage(workspace, task, file)
  if (language === 'ts') return id
  return `${id}.${language ?? hash('sha256', resolveLinks(file)).slice(0, 8)}`
}

export function listRunIds(workspace: Workspace): string[] {
  const folder = cachePath(workspace, 'runs')
  const names = isFolder(folder) ? withDiskErrors(folder, () => readdirSync(folder)) : []
  return names.flatMap((name) => /^(.+)\.json$/.exec(name)?.[1] ?? [])
}

const maxRuns = 200
const maxBytes = 8_000_000

/** Returns undefined if the ID could escape the folder or isn't a portable file name. */
function getRunPath(workspace: Workspace, id: string): string | undefined {
  return /^[\w-][\w.-]{0,200}$/.test(id) ? cachePath(workspace, 'runs', `${id}.json`) : undefined
}

function prune(folder: string, justSaved: string): void {
  const files = readdirSync(folder).flatMap((name) => {
    // Another process may have just pruned the file.
    const stats = statSync(join(folder, name), { throwIfNoEntry: false })
    if (!name.endsWith('.json') || !stats?.isFile()) return []
    return [{ name, size: stats.size, time: name === justSaved ? Number.MAX_VALUE : stats.mtimeMs }]
  })
  let count = 0
  let bytes = 0
  for (const { name, size } of files.sort((a, b) => b.time - a.time)) {
    if (name === justSaved || (count < maxRuns && bytes + size <= maxBytes)) {
      count++
      bytes += size
    } else ignoreUserError(() => deleteUnlessNewer(join(folder, name)))
  }
}

function deleteUnlessNewer(path: string): void {
  readVersionedFile(path, format)
  rmSync(path, { force: true })
}
