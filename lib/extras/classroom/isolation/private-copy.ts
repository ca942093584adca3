import { createHash } from 'node:crypto'
import { lstat, mkdir, readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { isPathTooLong, listBounded, maxListedNames, submissionLimits } from './files.ts'

/** `hash` covers all names and contents. `files` has the hash of each file, by its relative path. */
export type SubmissionDigest = { hash: string; files: Map<string, string> }

/**
 * Copies the regular files under `root` into the empty folder `copy`, and hashes them.
 * Leaves out symlinks, unreadable files, and whatever exceeds `submissionLimits`. Rejects if `copy` can't be written.
 */
export async function copySubmission(root: string, copy: string): Promise<SubmissionDigest> {
  const files = new Map<string, string>()
  const hash = createHash('sha256')
  let bytesLeft = submissionLimits.totalBytes
  for await (const { name, size } of walkFiles(root)) {
    if (size > Math.min(submissionLimits.fileBytes, bytesLeft)) continue
    const content = await readFile(path.join(root, name)).catch(() => undefined)
    if (content === undefined) continue
    bytesLeft -= content.length
    hash.update(JSON.stringify([name.split(path.sep), content.length])).update(content)
    files.set(name, createHash('sha256').update(content).digest('hex'))
    await mkdir(path.join(copy, path.dirname(name)), { recursive: true })
    await writeFile(path.join(copy, name), content)
  }
  return { hash: hash.digest('hex'), files }
}

/** Yields a bounded number of regular files, breadth first. `name` is relative to `root`, and `size` is in bytes. */
async function* walkFiles(root: string): AsyncGenerator<{ name: string; size: number }> {
  let entriesLeft = submissionLimits.files
  let namesLeft = maxListedNames
  const listChildren = (folder: string) => {
    const maxCount = Math.min(namesLeft, submissionLimits.files)
    try {
      const names = listBounded(path.join(root, folder), maxCount)
      namesLeft -= names?.length ?? maxCount
      return names?.map(String) ?? []
    } catch {
      return []
    }
  }
  // The learner's own files get the budget first, so a package's folder waits until no other is left.
  const own = ['']
  const packages: string[] = []
  for (let folder = own.shift(); folder !== undefined; folder = own.shift() ?? packages.shift())
    for (const child of listChildren(folder)) {
      const name = path.join(folder, child)
      if (excluded.test(name) || isPathTooLong(name) || entriesLeft-- <= 0) continue
      const stats = await lstat(path.join(root, name)).catch(() => undefined)
      const queue = name.split(path.sep).includes('node_modules') ? packages : own
      if (stats?.isDirectory()) queue.push(name)
      else if (stats?.isFile()) yield { name, size: stats.size }
    }
}

/** Our package ships the reference solutions, and learners sometimes submit their node_modules. */
const excluded = /(^|[\\/])(\.git|\.workbench|node_modules[\\/]gossip-workbench)$/i
