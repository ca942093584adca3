import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { copyFile, mkdir, mkdtempDisposable, readFile, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { UserError } from '../../common/user-error.ts'
import type { GoBundle } from '../program/bundle.ts'
import { type GoSettings, go, skipVcs, wasmTarget } from './go-command.ts'
import { shortenJumps } from './go-jumps.ts'
import { type FindOrigin, markPackages } from './go-markers.ts'
import { type Overlay, patchStandardLibrary } from './go-overlay.ts'

type CompileOptions = {
  cwd: string
  /** The file to build into. */
  output: string
  settings: GoSettings
  env?: object
  flags?: string[]
  findOrigin?: FindOrigin
  /** Can reject the build by throwing. The program's own package comes last. */
  onPackages?(packages: GoPackage[]): void
}

export type GoPackage = {
  Name: string
  ImportPath: string
  Dir: string
  Standard?: true
  Module?: { Main?: true; Dir: string }
  GoFiles?: string[]
  EmbedFiles?: string[]
  SFiles?: string[]
}

/**
 * Builds `targets`, a package or its files, with markers in the learner's code and patches in the standard library. If
 * either doesn't compile, it's left out. So an error is always about the source as the learner wrote it.
 */
export async function compileWasm(
  targets: string[],
  options: CompileOptions,
): Promise<Omit<GoBundle, 'kind' | 'file'>> {
  const { cwd, output, settings, env = wasmTarget, flags = [] } = options
  const glue = await readGlue(settings)
  const fields = '-json=Name,ImportPath,Dir,Standard,Module,GoFiles,EmbedFiles,SFiles'
  const listing = await go(['list', '-deps', skipVcs, fields, ...targets], cwd, env)
  const packages: GoPackage[] = listing.split(/^(?=\{)/m).map((json) => JSON.parse(json))
  options.onPackages?.(packages)
  // Go would write an archive instead of a program.
  if (packages.at(-1)?.Name !== 'main') throw Object.assign(new Error(), { stderr: 'expected package main.' })
  const [patches, marked, sourceHash] = await Promise.all([
    patchStandardLibrary(settings),
    markPackages(listOwnFiles(packages, cwd), options),
    hashSources(packages),
  ])

  // Each build has its own output, because a canceled one may finish last. Go skips linking if that file is up to date.
  await mkdir(path.dirname(output), { recursive: true })
  await using scratch = await mkdtempDisposable(`${output}-`)
  const built = path.join(scratch.path, 'main.wasm')
  const build = async (overlay: Overlay) => {
    const overlayFile = await writeOverlay(scratch.path, overlay)
    return go(['build', '-o', built, skipVcs, ...flags, '-overlay', overlayFile, ...targets], cwd, env)
  }
  const buildWith = (standard: Overlay) =>
    build(new Map([...standard, ...marked.overlay])).then(
      () => marked.sources,
      async () => {
        await build(standard)
        return marked.sources.map((source) => ({ ...source, syntax: undefined }))
      },
    )
  if (existsSync(output)) await copyFile(output, built)
  const sources = await buildWith(patches).catch((error) => {
    if (patches.size === 0 || hasErrorOutsideStandardLibrary(error.stderr ?? '', packages)) throw error
    return buildWith(new Map())
  })
  const wasm = await readFile(built)
  await rename(built, output)
  shortenJumps(wasm)
  return { code: wasm.toString('base64'), glue, sources, sourceHash }
}

/** Go's own interface between WebAssembly and JavaScript must come from the version that builds the program. */
async function readGlue({ GOROOT, GOVERSION }: GoSettings): Promise<string> {
  const script = path.join(GOROOT, 'lib/wasm/wasm_exec.js')
  if (existsSync(script)) return readFile(script, 'utf8')
  throw new UserError(
    'no-wasm-exec',
    `The simulator needs Go's wasm_exec.js, which this copy of ${GOVERSION} lacks:\n` +
      `  ${GOROOT}\nInstall Go from https://go.dev/dl.`,
    3,
  )
}

/** The files of each package in the program's own module, with package main last. `vendor/` holds other modules. */
function listOwnFiles(packages: GoPackage[], cwd: string): string[][] {
  const isAround = (folder: string) => path.join(cwd, path.sep).startsWith(path.join(folder, path.sep))
  return packages
    .filter((one) => one === packages.at(-1) || (one.Module?.Main && isAround(one.Module.Dir)))
    .map(({ Dir, GoFiles = [] }) => GoFiles.map((name) => path.join(Dir, name)))
}

/** The paths of a package's source and embedded files. */
export function listPackageFiles({ Dir, GoFiles = [], EmbedFiles = [] }: GoPackage): string[] {
  return [...GoFiles, ...EmbedFiles].map((name) => path.join(Dir, name))
}

async function hashSources(packages: GoPackage[]): Promise<string> {
  const files = packages.filter(({ Standard }) => !Standard).flatMap(listPackageFiles)
  const hashes: string[] = []
  for (const file of files) hashes.push(hash('sha256', await readFile(file)))
  return hash('sha256', hashes.join())
}

/** Returns the file for `go build -overlay`. */
async function writeOverlay(folder: string, overlay: Overlay): Promise<string> {
  const replacements: Record<string, string> = {}
  for (const [index, [original, text]] of [...overlay].entries()) {
    replacements[original] = path.join(folder, `${index}.go`)
    await writeFile(replacements[original], text)
  }
  const file = path.join(folder, 'overlay.json')
  await writeFile(file, JSON.stringify({ Replace: replacements }))
  return file
}

/** The compiler prints "# package" above its errors. The linker's have no line, and may be about a patch. */
function hasErrorOutsideStandardLibrary(stderr: string, packages: GoPackage[]): boolean {
  return [...stderr.matchAll(/^# (\S+)\n.+\.go:\d+/gm)].some(([, name]) =>
    packages.some(({ ImportPath, Standard }) => ImportPath === name && !Standard),
  )
}
