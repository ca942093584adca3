import { existsSync, mkdtempSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readGoSettings, wasmTarget } from '../../../runtime/build/go-command.ts'
import { compileWasm } from '../../../runtime/build/go-compile.ts'
import type { Isolation, Mounts } from './bubblewrap.ts'
import { PublicModules, readPrivatePatterns } from './public-modules.ts'

/** The variables, read-only folders and modules that a submission's Go build needs. */
export type GoToolchain = { env: Record<string, string>; mounts: Mounts; modules: PublicModules }

/** What a build needs from GOROOT. If Go is installed in ~/go, the rest includes the teacher's module cache. */
const toolchainParts = ['VERSION', 'go.env', 'bin/go', 'lib', 'pkg/include', 'pkg/tool', 'src']

/** The packages that most nodes import. A build that needs others compiles them itself. */
const commonPackages = 'bufio context encoding/json fmt log math/rand os sort strings sync time'.split(' ')

/**
 * Compiles the common parts of the standard library once, into a cache that submissions only read. The teacher's own
 * build cache isn't shared, because it holds their code. Throws if Go is missing, too old or broken.
 */
export async function prepareGoToolchain(tempFolder: string, isolation: Isolation): Promise<GoToolchain> {
  const folder = mkdtempSync(path.join(tempFolder, 'go-'))
  const settings = await readGoSettings(folder)
  const { GOROOT } = settings
  const modules = new PublicModules(settings, await readPrivatePatterns(folder), tempFolder)
  // Without bubblewrap, builds add learners' code to their cache, so an isolated submission must not see that one.
  const GOCACHE = path.join(settings.GOCACHE, `gossip-workbench-${isolation.kind}`)
  const env = {
    ...wasmTarget,
    GOROOT,
    GOCACHE,
    GOMODCACHE: modules.folder,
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
  const output = path.join(folder, 'main.wasm')
  await compileWasm(['main.go'], { cwd: folder, output, settings: { ...settings, ...env }, env })
  const parts = toolchainParts.map((part) => path.join(GOROOT, part)).filter(existsSync)
  const mounts = Object.fromEntries([...parts, GOCACHE, modules.folder].map((source) => [source, source]))
  return { env, mounts, modules }
}
