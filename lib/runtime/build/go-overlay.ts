import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { parseGoMinorVersion } from '../../common/go-version.ts'
import { ioPatches } from './go-io-patches.ts'
import { jsonPatches } from './go-json-patches.ts'
import { stackPatches } from './go-stack-patches.ts'

/** The patches depend on Go's internals, so a newer Go builds without them until they've been tested with it. */
const newestTestedMinorVersion = 27

type Toolchain = { GOROOT: string; GOMODCACHE: string; GOVERSION: string }

/** For `go build -overlay`: the text to compile in place of each of these files. */
export type Overlay = Map<string, string>

/** Patched copies of files of the standard library. If any patch doesn't apply, there are none, and the program runs slower. */
export async function patchStandardLibrary({ GOROOT, GOMODCACHE, GOVERSION }: Toolchain): Promise<Overlay> {
  if (parseGoMinorVersion(GOVERSION) > newestTestedMinorVersion) return new Map()
  // Go refuses to replace files in the module cache, where it keeps the toolchains that it downloads.
  if (GOROOT.startsWith(path.join(GOMODCACHE, path.sep))) return new Map()
  const overlay: Overlay = new Map()
  for (const { file, edits, additions = '' } of [...ioPatches, ...jsonPatches, ...stackPatches]) {
    const original = path.join(GOROOT, 'src', file)
    const source = await readFile(original, 'utf8').catch(() => '')
    if (edits.some(({ from }) => source.split(from).length !== 2)) return new Map()
    overlay.set(original, edits.reduce((text, { from, to }) => text.replace(from, to), source) + additions)
  }
  return overlay
}
