import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { attempt } from 'es-toolkit/util'
import { findModuleRoot } from '../../../runtime/build/go-build.ts'
import { go } from '../../../runtime/build/go-command.ts'
import { isWithin, listPrefixes, readBounded } from './files.ts'

const maelstromLibrary = 'github.com/jepsen-io/maelstrom/demo/go'
const downloadTimeoutMs = 60_000

type TeacherSettings = Record<'GOCACHE' | 'GOMODCACHE' | 'GOPROXY', string>

/**
 * The module cache that submissions are built with. The teacher's own may hold private code, so a module gets into this
 * one only if Go's public checksum database has signed its hash, which means that anyone can download the same files.
 */
export class PublicModules {
  readonly folder: string
  readonly #teacher: TeacherSettings
  readonly #privatePatterns: string[]
  readonly #scratch: string
  readonly #additions = new Map<string, Promise<void>>()

  constructor(teacher: TeacherSettings, privatePatterns: string[], tempFolder: string) {
    this.#teacher = teacher
    this.#privatePatterns = privatePatterns
    this.folder = path.join(teacher.GOCACHE, 'gossip-workbench-modules')
    mkdirSync(this.folder, { recursive: true })
    this.#scratch = mkdtempSync(path.join(tempFolder, 'modules-'))
    // Without this, Go would look for a module in the parent folders, and trust its go.sum instead of the database.
    writeFileSync(path.join(this.#scratch, 'go.mod'), 'module scratch\n')
  }

  /**
   * Adds the public modules that `file`, in the submission at `root`, depends on. Only Maelstrom's library is downloaded.
   * Others must be in the teacher's cache, so that a learner can't choose what is fetched with the teacher's credentials.
   */
  async addDependencies(file: string, root: string): Promise<void> {
    const folder = findModuleRoot(path.dirname(file))
    if (folder === '' || !isWithin(root, folder)) return
    const required = listModules(path.join(folder, 'go.mod'))
    const library = required.find((module) => module.startsWith(`${maelstromLibrary}@`))
    const downloaded = listModules(path.join(folder, 'go.sum')).filter((module) =>
      ['info', 'mod', 'zip'].every((type) =>
        existsSync(getDownloadPath(this.#teacher.GOMODCACHE, module, type)),
      ),
    )
    for (const module of library === undefined ? downloaded : [library, ...downloaded])
      if (!this.#isPrivate(module)) await this.#additions.getOrInsertComputed(module, () => this.#add(module))
  }

  /** Verifying a module sends its name to the database, so we don't try. As in Go, a pattern covers the paths below it. */
  #isPrivate(module: string): boolean {
    const name = module.slice(0, module.indexOf('@'))
    const isCovered = (prefix: string): boolean =>
      this.#privatePatterns.some((pattern) => path.posix.matchesGlob(prefix, pattern))
    return name !== maelstromLibrary && listPrefixes(name).some(isCovered)
  }

  async #add(module: string): Promise<void> {
    const isExtracted = existsSync(path.join(this.folder, escapeCapitals(module)))
    if (isExtracted && !existsSync(getDownloadPath(this.folder, module, 'partial'))) return
    // Go stores some of a module's files before it verifies them, so the first copy is out of submissions' reach.
    const staging = path.join(this.#scratch, 'staging')
    try {
      await this.#copyVerified(module, this.#teacher.GOMODCACHE, staging)
      await this.#copyVerified(module, staging, this.folder)
    } catch {
      // The build reports the module as missing. Go's reason would tell the learner what the teacher's cache holds.
    }
  }

  /** Copies between two module caches. Overrides every setting that could exempt a module from verification. */
  async #copyVerified(module: string, source: string, target: string): Promise<void> {
    // GOPROXY is a list with these separators.
    const sourceUrl = pathToFileURL(path.join(source, 'cache/download')).href.replace(
      /[,|]/g,
      encodeURIComponent,
    )
    const env = {
      GO111MODULE: 'on',
      GOFLAGS: '-modcacherw',
      GOMODCACHE: target,
      GONOPROXY: 'none',
      GONOSUMDB: 'none',
      GOPATH: path.join(this.#scratch, 'gopath'),
      // The teacher's proxy may be the only route to Maelstrom's library and the database. It can't forge a signature.
      GOPROXY: `${sourceUrl},${this.#teacher.GOPROXY}`,
      GOSUMDB: 'sum.golang.org',
      GOTOOLCHAIN: 'local',
      GOWORK: 'off',
    }
    await go(['mod', 'download', module], this.#scratch, env, { timeoutMs: downloadTimeoutMs })
  }
}

/** The teacher's patterns for modules that Go must keep from a proxy or the database, as in "*.example.com". */
export async function readPrivatePatterns(cwd: string): Promise<string[]> {
  const lists = await go(['env', 'GOPRIVATE', 'GONOPROXY', 'GONOSUMDB'], cwd, {})
  return (lists.match(/[^,\s]+/g) ?? []).map((pattern) => pattern.replace(/\/$/, ''))
}

/** The modules that a go.mod or go.sum names, as in "example.com/lib@v1.0.0". */
function listModules(file: string): string[] {
  // The build explains a missing or unreadable file.
  const text = attempt(() => readBounded(file).toString())[1] ?? ''
  const matches = text.matchAll(/(?<!\S)(\w[\w.~/-]{0,200})[ \t]+(v\d[\w.+-]{0,100})/g)
  return [...new Set([...matches].map(([, name, version]) => `${name}@${version}`))]
}

function getDownloadPath(cache: string, module: string, type: string): string {
  return path.join(cache, 'cache/download', `${escapeCapitals(module).replace('@', '/@v/')}.${type}`)
}

/** Go's spelling of a module on disk, for file systems that ignore case. */
function escapeCapitals(module: string): string {
  return module.replace(/[A-Z]/g, (letter) => `!${letter.toLowerCase()}`)
}
