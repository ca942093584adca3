import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir, readFile, realpath } from 'node:fs/promises'
import path from 'node:path'
import { goInstallAdvice } from '../../common/go-version.ts'
import { isGoPackageFile } from '../../common/language.ts'
import { UserError } from '../../common/user-error.ts'
import type { BuildError, BundleResult, GoBundle } from '../program/bundle.ts'
import { formatLocation, readCodeFrame } from '../program/source-location.ts'
import { findEncodingError } from './encoding-error.ts'
import { go, notOnPath, readGoSettings, skipVcs } from './go-command.ts'
import { compileWasm } from './go-compile.ts'

/**
 * Compiles the file's package to WebAssembly with the local Go toolchain, which caches its builds. Throws a UserError if
 * Go is missing or too old, or if a download fails, because that says nothing about the program.
 */
export async function buildGo(file: string): Promise<BundleResult<GoBundle>> {
  const folder = path.dirname(file)
  try {
    const settings = await readGoSettings(folder)
    const name = `${hash('sha256', file).slice(0, 16)}.wasm`
    const output = path.join(settings.GOCACHE, 'gossip-workbench', name)
    const compiled = await buildTargets(file, (targets, cwd) =>
      compileWasm(targets, {
        cwd,
        output,
        settings,
        flags: ['-trimpath=false'],
        findOrigin: (source) => ({
          file: path.resolve(folder, path.relative(cwd, source)),
          stackPath: source,
        }),
      }),
    )
    return { kind: 'built', bundle: { kind: 'go', file, ...compiled } }
  } catch (error) {
    return { kind: 'build-error', error: await toBuildError(error, file) }
  }
}

type NativeBuildOptions = { detectsRaces: boolean; onExit(cleanUp: () => void): void }

/**
 * Builds a native executable at the path `program`, and keeps Go's temporary files beside it. Throws a UserError as `buildGo`
 * does, or if the program builds only without the race detector.
 */
export async function buildNative(
  file: string,
  program: string,
  { detectsRaces, onExit }: NativeBuildOptions,
): Promise<BuildError | undefined> {
  // A race is reported with the paths of its source files. The detector needs cgo, except on macOS.
  const flags = detectsRaces ? ['-race', '-trimpath=false'] : []
  const needsCgo = detectsRaces && process.platform !== 'darwin'
  const env = { GOTMPDIR: path.dirname(program), ...(needsCgo && { CGO_ENABLED: '1' }) }
  try {
    await readGoSettings(path.dirname(file))
    await buildTargets(file, (targets, cwd) =>
      go(['build', skipVcs, ...flags, '-o', program, ...targets], cwd, env, { onExit }),
    )
    return undefined
  } catch (error) {
    const buildError = await toBuildError(error, file)
    if (!detectsRaces) return buildError
    const plainError = await buildNative(file, program, { detectsRaces: false, onExit })
    if (plainError !== undefined) return plainError
    throw new UserError('no-race-detector', describeMissingDetector((error as { stderr: string }).stderr), 3)
  }
}

function describeMissingDetector(stderr: string): string {
  const [reason = ''] = stderr.split('\n').filter((line) => !line.startsWith('#'))
  const advice = /not supported|only supported/.test(reason)
    ? 'Use a 64-bit Go on Linux, macOS or Windows'
    : (compilerAdvice[process.platform] ?? 'Install a C compiler, as with `apt install build-essential`')
  return `No verdict: Go couldn't build its race detector.\n  ${reason.trim()}\n${advice}, or leave out --race.`
}

const compilerAdvice: Partial<Record<NodeJS.Platform, string>> = {
  darwin: 'Run `xcode-select --install`',
  win32: "Install mingw-w64's gcc and put it on your PATH",
}

async function toBuildError(error: unknown, file: string): Promise<BuildError> {
  const { code, stderr, syscall } = error as { code?: unknown; stderr?: string; syscall?: string }
  if (code === notOnPath)
    throw new UserError(
      'no-go',
      `Can't build ${path.basename(file)}: \`go\` isn't on your PATH. ${goInstallAdvice}`,
      3,
    )
  if (syscall?.startsWith('spawn') && error instanceof Error)
    throw new UserError(
      'broken-go',
      `Can't start Go (${error.message}). Reinstall it from https://go.dev/dl.`,
      3,
    )
  if (stderr === undefined) throw error
  const [failure] = downloadFailure.exec(stderr) ?? []
  if (failure === undefined) return parseGoErrors(stderr, file)
  throw new UserError(
    'go-download',
    `Go couldn't download a module, so ${path.basename(file)} wasn't run.\n  ${failure.trim()}\n` +
      'Check your network connection and GOPROXY, and try again.',
    3,
  )
}

const downloadMessages = [
  /: (Get|read) "https?:\S+": /,
  /reading https?:\S+ (?!404|410)[45]\d\d\b/,
  /lookup disabled by GOPROXY=off/,
  /fatal: unable to access /,
  /ssh: (connect to|Could not resolve) host/,
].map(({ source }) => source)

/**
 * A line about a server that Go or Git couldn't reach, or that wouldn't answer. An import that go.mod doesn't provide
 * needs no download, and a proxy answers 404 or 410 for a module that doesn't exist, so those remain build errors.
 */
const downloadFailure = new RegExp(`^.*(${downloadMessages.join('|')}).*`, 'm')

/**
 * Builds the whole package, or only the file if its folder has several programs or isn't in a module. The other files may
 * then be unrelated, so those without a `main` are added only if the file needs them.
 */
async function buildTargets<Built>(
  file: string,
  build: (targets: string[], folder: string) => Promise<Built>,
): Promise<Built> {
  // Go sees the real path, and prints it in stack traces.
  const folder = await realpath(path.dirname(file))
  const { programs, helpers } = await listGoFiles(folder)
  if (programs.length <= 1 && findModuleRoot(folder) !== '') return build(['.'], folder)
  const name = path.basename(file)
  const buildFiles = (names: string[]) =>
    build(
      names.map((other) => `./${other}`),
      folder,
    )
  return buildFiles([name]).catch((alone) => {
    const others = helpers.filter((other) => other !== name)
    if (others.length === 0 || !/\bundefined\b/.test(alone.stderr ?? '')) throw alone
    return buildFiles([name, ...others]).catch((together) => {
      throw /\bredeclared\b/.test(together.stderr ?? '') ? alone : together
    })
  })
}

/** The names of the files in `folder` that declare `func main`, and of the others in package main. */
export async function listGoFiles(folder: string): Promise<{ programs: string[]; helpers: string[] }> {
  const names = (await readdir(folder, { withFileTypes: true }))
    .filter((entry) => !entry.isDirectory())
    .map(({ name }) => name)
    .filter(isGoPackageFile)
  const sources = await Promise.all(names.map((name) => readFile(path.join(folder, name), 'utf8')))
  const select = (pattern: RegExp) => names.filter((_, index) => pattern.test(sources[index] ?? ''))
  const programs = select(/^func main\(\)/m)
  // Go ignores a file whose name starts with a dot or an underscore.
  const helpers = select(/^\uFEFF?package main\b/m).filter(
    (name) => !programs.includes(name) && !/^[._]/.test(name),
  )
  return { programs, helpers }
}

/** Returns an empty string if `folder` isn't in a Go module. */
export function findModuleRoot(folder: string): string {
  if (existsSync(path.join(folder, 'go.mod'))) return folder
  const parent = path.dirname(folder)
  return parent === folder ? '' : findModuleRoot(parent)
}

/** Parses the toolchain's errors. The first one gets a location and a code frame if `mayRead` accepts its file. */
export async function parseGoErrors(
  stderr: string,
  file: string,
  mayRead = (_source: string) => true,
): Promise<BuildError> {
  const lines = stderr.trim().split('\n')
  // Indented lines continue an error, such as with the `go get` command that fixes it.
  const unwrapped = stderr.replace(/:\n\t/g, ': ').replace(/\n\t+(?=(have|want) )/g, '; ')
  const [first = [], ...others] = unwrapped.matchAll(/^(?:vet: )?(.+\.go):(\d+):(\d+): (.*)/gm)
  const [, name, line, column, reason] = first
  const [, nameWithNul] = /read (.+\.go): unexpected NUL/.exec(stderr) ?? []
  const culprit = path.resolve(path.dirname(file), name ?? nameWithNul ?? file)
  const encodingError = mayRead(culprit) ? await findEncodingError(culprit) : undefined
  if (encodingError !== undefined) return encodingError
  if (name === undefined || reason === undefined)
    return { message: `${path.basename(file)} does not build: ${lines.join(' ')}` }
  const location = {
    file: path.resolve(path.dirname(file), name),
    line: Number(line),
    column: Number(column),
  }
  const otherErrors = others.map(([text]) => ` Also ${text.replace(/^\.\//, '')}.`).join('')
  // Another package's file may have the same name as the program's.
  const folder =
    path.dirname(location.file) === path.resolve(path.dirname(file))
      ? ''
      : `${path.basename(path.dirname(location.file))}/`
  const message = `${folder}${formatLocation(location)}: ${reason}.${otherErrors}`
  if (!mayRead(location.file)) return { message }
  const frame = await readCodeFrame(location)
  return { message, location, ...(frame === undefined ? {} : { frame }) }
}
