import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { parseGoMinorVersion } from '../../common/go-version.ts'
import { ioPatches } from './go-io-patches.ts'
import { jsonPatches } from './go-json-patches.ts'

/** The patches depend on Go's internals, so a newer Go builds without them until they've been tested with it. */
const newestTestedMinorVersion = 27

type Toolchain = { GOROOT: string; GOMODCACHE: string; GOVERSION: string }

/**
 * Writes patched copies of files of the standard library into `folder`, and returns the flags that make `go build` use
 * them. If any patch doesn't apply, there are no flags, and the program only runs slower.
 */
export async function writeGoOverlay(folder: string, toolchain: Toolchain): Promise<string[]> {
  const { GOROOT, GOMODCACHE, GOVERSION } = toolchain
  if (parseGoMinorVersion(GOVERSION) > newestTestedMinorVersion) return []
  // Go refuses to replace files in the module cache, where it keeps the toolchains that it downloads.
  if (GOROOT.startsWith(path.join(GOMODCACHE, path.sep))) return []
  const replacements: Record<string, string> = {}
  for (const { file, edits, additions = '' } of [...ioPatches, ...jsonPatches]) {
    const original = path.join(GOROOT, 'src', file)
    const source = await readFile(original, 'utf8').catch(() => '')
    if (edits.some(({ from }) => source.split(from).length !== 2)) return []
    const patched = path.join(folder, file.replaceAll('/', '-'))
    await writeFile(patched, edits.reduce((text, { from, to }) => text.replace(from, to), source) + additions)
    replacements[original] = patched
  }
  const overlay = path.join(folder, 'overlay.json')
  await writeFile(overlay, JSON.stringify({ Replace: replacements }))
  return ['-overlay', overlay]
}
