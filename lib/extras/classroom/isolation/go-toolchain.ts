import { mkdirSync, mkdtempSync, readdirSync, realpathSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import {
  compileWasm,
  findModuleRoot,
  go,
  selectWasmToolchain,
  wasmTarget,
} from '../../../runtime/build/go-build.ts'
import type { Mounts } from './bubblewrap.ts'
import { isWithin, readBounded } from './files.ts'

/** The variables and read-only folders that a submission's Go build needs. */
export type GoToolchain = { env: Record<string, string>; mounts: Mounts }

const downloadTimeoutMs = 60_000

/** The packages that most nodes import. A build that needs others compiles them itself. */
const commonPackages = 'bufio context encoding/json fmt log math/rand os sort strings sync time'.split(' ')

/**
 * Compiles the common parts of the standard library once, into a cache that submissions only read. The teacher's own
 * build cache isn't shared, because it holds their code. Throws if Go is missing, too old or broken.
 */
export async function prepareGoToolchain(tempFolder: string): Promise<GoToolchain> {
  const folder = mkdtempSync(path.join(tempFolder, 'go-'))
  const { settings } = await selectWasmToolchain(folder)
  const { GOROOT, GOMODCACHE } = settings
  const GOCACHE = path.join(settings.GOCACHE, 'gossip-workbench-class')
  const env = {
    ...wasmTarget,
    GOROOT,
    GOCACHE,
    GOMODCACHE,
    PATH: path.join(GOROOT, 'bin'),
    CGO_ENABLED: '0',
    // Go treats a package as missing if it can't write the package's index to the cache.
    GODEBUG: 'goindex=0',
    GOENV: 'off',
    GOFLAGS: '-trimpath -buildvcs=false -pgo=off',
    GOPROXY: 'off',
    GOTOOLCHAIN: 'local',
    GOWORK: 'off',
  }
  const imports = commonPackages.map((name) => `import _ "${name}"\n`).join('')
  writeFileSync(path.join(folder, 'main.go'), `package main\n${imports}func main() {}\n`)
  await compileWasm('main.go', folder, path.join(folder, 'main.wasm'), settings, env)
  mkdirSync(GOMODCACHE, { recursive: true })
  // Debian's GOROOT consists of symlinks.
  const linked = readdirSync(GOROOT, { withFileTypes: true })
    .filter((entry) => entry.isSymbolicLink() && /^(bin|lib|misc|pkg|src)$/.test(entry.name))
    .map(({ name }) => realpathSync(path.join(GOROOT, name)))
  const folders = [GOROOT, ...linked, GOCACHE, GOMODCACHE]
  return { env, mounts: Object.fromEntries(folders.map((folder) => [folder, folder])) }
}

/**
 * Adds Maelstrom's Go library to the module cache, in the version that the module of `file` requires. Only the version
 * comes from the submission. If the download fails, the build reports the module as missing.
 */
export async function downloadMaelstromLibrary(
  file: string,
  root: string,
  tempFolder: string,
): Promise<void> {
  const module = findModuleRoot(path.dirname(file))
  if (module === '' || !isWithin(root, module)) return
  try {
    const manifest = readBounded(path.join(module, 'go.mod')).toString()
    const [, name, version] =
      /(github\.com\/jepsen-io\/maelstrom\/demo\/go)[ \t]+(v[\w.-]+)/.exec(manifest) ?? []
    if (name !== undefined)
      await go(['mod', 'download', `${name}@${version}`], tempFolder, {}, { timeoutMs: downloadTimeoutMs })
  } catch {
    // The build explains what's wrong.
  }
}
