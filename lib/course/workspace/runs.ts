import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import manifest from '../../../package.json' with { type: 'json' }
import { getErrorCode, withDiskErrors } from './disk-error.ts'
import { cachePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Saves `data` to `.workbench/runs/<id>.json` and deletes the oldest runs beyond `maxRuns` or `maxBytes`. */
export function saveRun(workspace: Workspace, id: string, data: object): void {
  const path = getRunPath(workspace, id)
  if (path === undefined) throw new Error(`Invalid run ID "${id}". Use letters, digits, ".", "_" and "-".`)
  // Skip fsync, because a lost run can be reproduced from its seed.
  writeFileAtomic(workspace, path, withChecksum(JSON.stringify(data)), { durable: false })
  prune(cachePath(workspace, 'runs'), `${id}.json`)
}

/** Returns undefined if the run is missing, truncated, edited or from another release. `id` may be arbitrary user input. */
export function readRun(workspace: Workspace, id: string): unknown {
  const file = getRunPath(workspace, id)
  if (file === undefined) return undefined
  return withDiskErrors(file, () => {
    try {
      const json = readFileSync(file, 'utf8')
      return json === withChecksum(json) ? JSON.parse(json) : undefined
    } catch (error) {
      const code = getErrorCode(error)
      if (error instanceof SyntaxError || code === 'ENOENT' || code === 'ENAMETOOLONG') return undefined
      throw error
    }
  })
}

/**
 * Sets the first field of a JSON object to a hash of the others. A schema can't tell whether an edited plan is still one
 * that the task's checks can evaluate. The hash includes our version, because another release has other checks.
 */
function withChecksum(json: string): string {
  const fields = json.replace(/^\{("checksum":"\w*",)?/, '')
  return `{"checksum":"${createHash('sha256')
    .update(manifest.version + fields)
    .digest('hex')}",${fields}`
}

const maxRuns = 200
const maxBytes = 8_000_000

/** Returns undefined if the ID could escape the folder or isn't a portable file name. */
function getRunPath(workspace: Workspace, id: string): string | undefined {
  return /^[\w-][\w.-]*$/.test(id) ? cachePath(workspace, 'runs', `${id}.json`) : undefined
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
    } else rmSync(join(folder, name), { force: true })
  }
}
