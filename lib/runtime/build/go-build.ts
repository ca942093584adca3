import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { copyFile, mkdir, mkdtemp, readdir, readFile, rename, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { spawn } from 'cross-spawn'
import { assertGoVersion, goInstallAdvice } from '../../common/go-version.ts'
import { isGoPackageFile } from '../../common/language.ts'
import { UserError } from '../../common/user-error.ts'
import { findExecutable } from '../process/find-executable.ts'
import { getGroupId, killGroupsSync, spawnGroup } from '../process/process-group.ts'
import type { BuildError, BundleResult, GoBundle } from '../program/bundle.ts'
import { formatLocation, readCodeFrame } from '../program/source-location.ts'
import { findEncodingError } from './encoding-error.ts'
import { writeGoOverlay } from './go-overlay.ts'

/** Go fails if it can't ask Git about the program's repository, as when another user owns that. */
const skipVcs = '-buildvcs=false'

/** Not ENOENT, which any missing file has. */
const notOnPath = 'GO_NOT_ON_PATH'

/**
 * Compiles the file's package to WebAssembly with the local Go toolchain, which caches its builds. Throws a UserError if
 * Go is missing or too old, or if a download fails, because that says nothing about the program.
 */
export async function buildGo(file: string): Promise<BundleResult<GoBundle>> {
  const folder = path.dirname(file)
  try {
    const settings = await readGoSettings(folder)
    const name = `${createHash('sha256').update(file).digest('hex').slice(0, 16)}.wasm`
    const output = path.join(settings.GOCACHE, 'gossip-workbench', name)
    const compiled = await compileWasm(await findBuildTarget(file), folder, output, settings)
    return {
      kind: 'built',
      bundle: { kind: 'go', file, ...compiled, sourceRoot: findModuleRoot(folder) || folder },
    }
  } catch (error) {
    return { kind: 'build-error', error: await toBuildError(error, file) }
  }
}

export function hasGoToolchain(): Promise<boolean> {
  return readGoSettings(tmpdir(), { GOTOOLCHAIN: 'local' }).then(
    () => true,
    () => false,
  )
}

type GoSettings = Record<'GOROOT' | 'GOCACHE' | 'GOMODCACHE' | 'GOPROXY' | 'GOVERSION', string>

/** Describes the toolchain that Go selects in `cwd`. Throws a UserError if it's too old. */
export async function readGoSettings(cwd: string, env: object = {}): Promise<GoSettings> {
  const names = ['GOROOT', 'GOCACHE', 'GOMODCACHE', 'GOPROXY', 'GOVERSION']
  const json = await go(['env', '-json', ...names], cwd, env).catch(async (error) => {
    // An older Go fails here if it can't download the version that go.mod names.
    assertGoVersion(await go(['version'], tmpdir(), { GOTOOLCHAIN: 'local' }))
    throw error
  })
  const settings: GoSettings = JSON.parse(json)
  assertGoVersion(settings.GOVERSION)
  return settings
}

/** Builds `target`, a package or file, into the file `output` and returns the code for a bundle. */
export async function compileWasm(
  target: string,
  cwd: string,
  output: string,
  settings: GoSettings,
  env: object = wasmTarget,
): Promise<Pick<GoBundle, 'code' | 'glue'>> {
  // Go's own interface between WebAssembly and JavaScript must come from the version that builds the program.
  const script = path.join(settings.GOROOT, 'lib/wasm/wasm_exec.js')
  if (!existsSync(script))
    throw new UserError(
      'no-wasm-exec',
      `The simulator needs Go's wasm_exec.js, which this copy of ${settings.GOVERSION} lacks:\n` +
        `  ${settings.GOROOT}\nInstall Go from https://go.dev/dl.`,
      3,
    )
  // Each build has its own output, because a canceled one may finish last. Go skips linking if that file is up to date.
  await mkdir(path.dirname(output), { recursive: true })
  const scratch = await mkdtemp(`${output}-`)
  const built = path.join(scratch, 'main.wasm')
  try {
    if (existsSync(output)) await copyFile(output, built)
    const flags = await writeGoOverlay(scratch, settings)
    await go(['build', '-o', built, skipVcs, ...flags, target], cwd, env)
    const wasm = await readFile(built)
    await rename(built, output)
    return { code: wasm.toString('base64'), glue: await readFile(script, 'utf8') }
  } finally {
    await rm(scratch, { recursive: true, force: true })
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
    const args = ['build', skipVcs, ...flags, '-o', program, await findBuildTarget(file)]
    await go(args, path.dirname(file), env, { onExit })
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

export const wasmTarget = { GOOS: 'js', GOARCH: 'wasm' }

/**
 * Resolves to the command's stdout. A failure has `stderr`, or the code `notOnPath` if Go isn't installed. With `onExit`, Go
 * and its compilers are killed when the workbench exits.
 */
export async function go(
  args: string[],
  cwd: string,
  overrides: object,
  { timeoutMs, onExit }: { timeoutMs?: number; onExit?: NativeBuildOptions['onExit'] } = {},
): Promise<string> {
  const env = { ...process.env, ...overrides }
  // Windows would otherwise prefer a go.exe in `cwd`, which may be a submission's folder.
  const program = findExecutable('go', env)
  if (program === undefined) throw Object.assign(new Error("go isn't on the PATH."), { code: notOnPath })
  const child = (onExit ? spawnGroup : spawn)(program, args, {
    cwd,
    env,
    windowsHide: true,
    timeout: timeoutMs,
  }) as ChildProcessWithoutNullStreams
  // A group's ID may be reused after it has exited.
  onExit?.(() => child.exitCode === null && killGroupsSync([getGroupId(child)]))
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  if (code === 0) return stdout
  throw Object.assign(new Error(`go ${args.join(' ')} failed: ${stderr}`), { code, stderr })
}

/** The whole package, or only the file if its folder has several programs or isn't in a module. */
async function findBuildTarget(file: string): Promise<string> {
  const folder = path.dirname(file)
  return (await findPrograms(folder)).length > 1 || findModuleRoot(folder) === '' ? file : '.'
}

/** The names of the files in `folder` that declare `func main`. */
export async function findPrograms(folder: string): Promise<string[]> {
  const names = (await readdir(folder, { withFileTypes: true }))
    .filter((entry) => !entry.isDirectory())
    .map(({ name }) => name)
    .filter((name) => isGoPackageFile(name))
  const sources = await Promise.all(names.map((name) => readFile(path.join(folder, name), 'utf8')))
  return names.filter((_, index) => /^func main\(\)/m.test(sources[index] ?? ''))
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
