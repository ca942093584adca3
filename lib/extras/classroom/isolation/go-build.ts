import {
  cpSync,
  mkdtempDisposableSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { isGoFile } from '../../../common/language.ts'
import { findModuleRoot, listGoFiles, parseGoErrors } from '../../../runtime/build/go-build.ts'
import { go, readGoSettings } from '../../../runtime/build/go-command.ts'
import { compileWasm, type GoPackage, listPackageFiles } from '../../../runtime/build/go-compile.ts'
import type { BuildError, BundleResult } from '../../../runtime/program/bundle.ts'
import { isWithin } from './files.ts'

export type GoBuildResult =
  | BundleResult
  /** The build has no network, and these modules, as in "example.com/lib@v1.0.0", aren't in the module cache. */
  | { kind: 'missing-modules'; modules: string[] }
  | { kind: 'missing-file'; error: BuildError }
  | { kind: 'disk-full' }

/** The submission's path in the binary and its stack traces, on every machine. */
const virtualRoot = '/submission'

/** A killed compiler or an unreadable toolchain must not become a grade. */
const machineFailure = /: (permission denied|read-only file system|signal: killed)$/m

const missingFileMessages = [
  /no required module provides/,
  /missing go\.sum entry/,
  /package \S+ is not in std/,
  /replacement directory \S+ does not exist/,
  /no matching files found/,
].map(({ source }) => source)

/** What Go says if go.mod, go.sum, a local package or an embedded file is absent. */
const missingFile = new RegExp(`: (${missingFileMessages.join('|')})`)

class SubmissionError extends Error {}

/**
 * Builds `file` in `root`, a private copy of a submission, in the environment from `prepareGoToolchain`. Without
 * bubblewrap, the checks here are all that keeps the compiler from reading other files. Throws if the toolchain fails.
 * If the build succeeds, calls `onRead` for each source or embedded file in `root` that it used.
 */
export async function buildSubmittedGo(
  file: string,
  root: string,
  onRead: (file: string) => void,
): Promise<GoBuildResult> {
  using scratch = mkdtempDisposableSync(path.join(tmpdir(), 'workbench-go-'))
  try {
    return await buildIn(realpathSync.native(scratch.path), file, root, onRead)
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error
    return {
      kind: 'build-error',
      error: { message: `${path.basename(file)} does not build: ${error.message}.` },
    }
  }
}

async function buildIn(
  scratch: string,
  file: string,
  root: string,
  onRead: (file: string) => void,
): Promise<GoBuildResult> {
  const settings = await readGoSettings(scratch)
  const output = path.join(scratch, 'program.wasm')
  const { copy, folder, targets } = await prepareModule(scratch, file, root, settings.GOVERSION)
  let errors = ''
  for (const target of targets) {
    try {
      await checkReplacements(findModuleRoot(folder), copy)
      let read: string[] = []
      const compiled = await compileWasm([target], {
        cwd: folder,
        output,
        settings,
        findOrigin(source) {
          const name = path.relative(copy, source)
          return { file: path.join(root, name), stackPath: getVirtualPath(name), prefix: formatPin(name) }
        },
        onPackages(packages) {
          checkPackages(packages)
          read = packages.filter(({ Dir }) => isWithin(copy, Dir)).flatMap(listPackageFiles)
        },
      })
      for (const source of read) onRead(path.join(root, path.relative(copy, source)))
      return { kind: 'built', bundle: { kind: 'go', file, ...compiled } }
    } catch (error) {
      const { code, stderr = '' } = error as { code?: unknown; stderr?: string }
      const modules = listMissingModules(stderr)
      if (modules.length > 0) return { kind: 'missing-modules', modules }
      if (/: no space left on device$/m.test(stderr)) return { kind: 'disk-full' }
      if (code !== 1 || stderr === '' || machineFailure.test(stderr)) throw error
      errors ||= stderr
    }
  }

  for (const key of ['GOMODCACHE', 'GOROOT'] as const)
    errors = errors.replaceAll(path.relative(folder, settings[key]), key).replaceAll(settings[key], key)
  const error = await parseGoErrors(normalizeErrors(errors, copy, folder), file, (source) =>
    isWithin(root, source),
  )
  return { kind: missingFile.test(errors) ? 'missing-file' : 'build-error', error }
}

/** Copies the submission into `scratch`, as a module with one program. `targets` are what to try building in `folder`. */
async function prepareModule(scratch: string, file: string, root: string, goVersion: string) {
  const defaultModule = `module submission\ngo ${/\d+\.\d+/.exec(goVersion)?.[0]}\n`
  // This also stops Go's search for a go.mod in parent folders.
  writeFileSync(path.join(scratch, 'go.mod'), defaultModule)

  const copy = mkdtempSync(path.join(scratch, 'copy-'))
  copyForBuild(root, copy)
  const name = path.basename(file)
  const folder = path.join(copy, path.relative(root, path.dirname(file)))
  const hasModule = findModuleRoot(folder) !== scratch
  if (!hasModule) writeFileSync(path.join(copy, 'go.mod'), defaultModule)
  const { programs } = await listGoFiles(folder)
  if (programs.length > 1) for (const other of programs) if (other !== name) rmSync(path.join(folder, other))

  // Loose files next to the program may be its helpers or unrelated, so fall back to the file alone.
  const targets = hasModule && programs.length <= 1 ? ['.'] : ['.', `./${name}`]
  return { copy, folder, targets }
}

/** Go announces the download of a module's source, but not of a go.mod that it needs for the module graph. */
function listMissingModules(stderr: string): string[] {
  const matches = [
    ...stderr.matchAll(/^go: downloading (\S+) (\S+)$/gm),
    ...stderr.matchAll(/(\S+)@(\S+): module lookup disabled by GOPROXY=off$/gm),
  ]
  return [...new Set(matches.map(([, module, version]) => `${module}@${version}`))].sort()
}

/** Makes paths relative to `folder`, and sorts the output of parallel compiles. */
function normalizeErrors(stderr: string, copy: string, folder: string): string {
  return stderr
    .replaceAll(copy, virtualRoot)
    .replace(
      new RegExp(`(?<![\\w.])${virtualRoot}\\b[^:\\n]*`, 'g'),
      (source) => path.relative(folder.replace(copy, virtualRoot), source) || '.',
    )
    .split(/^(?=# )/m)
    .sort()
    .join('')
}

function copyForBuild(root: string, copy: string): void {
  // A folder named go.mod would make findModuleRoot disagree with Go about the module's root.
  const isUnusable = (file: string) =>
    /^(node_modules|go\.mod)$/i.test(path.basename(file)) && statSync(file).isDirectory()
  cpSync(root, copy, { recursive: true, filter: (file) => !isUnusable(file) })
  for (const entry of readdirSync(copy, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name)
    if (entry.isFile() && isGoFile(file))
      writeFileSync(file, pinLocations(readFileSync(file), path.relative(copy, file)))
  }
}

/** Disables the file's line directives and adds our own. TextDecoder drops a BOM, which is valid only at offset 0. */
function pinLocations(content: Buffer, name: string): string {
  const source = new TextDecoder().decode(content).replace(/(^\/\/|\/\*)line /gm, '$1LINE ')
  return formatPin(name) + source
}

const getVirtualPath = (name: string): string =>
  `${virtualRoot}/${name.replaceAll(path.sep, '/').replaceAll('\n', ' ')}`

const formatPin = (name: string): string => `//line ${getVirtualPath(name)}:1:1\n`

/** Go ignores replace directives outside the main module. */
async function checkReplacements(module: string, copy: string): Promise<void> {
  type Replacement = Record<'Old' | 'New', { Path: string; Version?: string }>
  const replacements: Replacement[] = JSON.parse(await go(['mod', 'edit', '-json'], module, {})).Replace ?? []
  for (const { Old, New } of replacements)
    if (!New.Version && !isWithin(copy, path.resolve(module, New.Path)))
      throw new SubmissionError(`go.mod must replace ${Old.Path} with a relative path inside the submission`)
}

/** The assembler can #include any file. Dependencies are checked too, because a learner can publish a module. */
function checkPackages(packages: GoPackage[]): void {
  if (packages.at(-1)?.Name !== 'main') throw new SubmissionError('expected package main')
  for (const { Name, Dir, Standard, SFiles = [] } of packages)
    if (!Standard && SFiles.some((name) => statSync(path.join(Dir, name)).size > 0))
      throw new SubmissionError(`package ${Name} contains assembly, which submissions can't use`)
}
