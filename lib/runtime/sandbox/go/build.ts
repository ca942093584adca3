import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type BuildError, type Bundle, formatLocation, readCodeFrame } from '../source-location.ts'
import { encodeGoProgram } from './code.ts'
import { writeStdlibOverlay } from './stdlib-overlay.ts'

type Built = { kind: 'built'; bundle: Bundle } | { kind: 'build-error'; problem: BuildError }

/**
 * Builds the package that a file is in, as WebAssembly, with the toolchain on this machine. That keeps what it has compiled, and
 * builds nothing twice.
 */
export async function buildGo(file: string): Promise<Built> {
  const folder = path.dirname(file)
  try {
    const settings = await readGoSettings(folder, wasmTarget)
    const name = `${createHash('sha256').update(file).digest('hex').slice(0, 16)}.wasm`
    const output = path.join(cacheOf(settings), name)
    const code = await compileWasm(await packageOf(file), folder, output, settings, wasmTarget)
    return toBuilt(file, code, moduleAround(folder))
  } catch (error) {
    return { kind: 'build-error', problem: await problemOf(error, file) }
  }
}

export function hasGoToolchain(): Promise<boolean> {
  return go(['version'], tmpdir(), { GOTOOLCHAIN: 'local' }).then(
    () => true,
    () => false,
  )
}

type GoSettings = Record<'GOROOT' | 'GOCACHE' | 'GOMODCACHE' | 'GOPROXY' | 'GOVERSION', string>

export async function readGoSettings(cwd: string, env: object): Promise<GoSettings> {
  return JSON.parse(
    await go(['env', '-json', 'GOROOT', 'GOCACHE', 'GOMODCACHE', 'GOPROXY', 'GOVERSION'], cwd, env),
  )
}

/** Builds `target`, a package or file, into the file `output` and returns the code for a bundle. */
export async function compileWasm(
  target: string,
  cwd: string,
  output: string,
  settings: GoSettings,
  env: object,
): Promise<string> {
  await mkdir(cacheOf(settings), { recursive: true })
  const overlay = await writeStdlibOverlay(settings.GOROOT, cacheOf(settings))
  await go(['build', '-overlay', overlay, '-o', output, target], cwd, env)
  const script = await readFile(
    ['lib', 'misc'].map((top) => path.join(settings.GOROOT, top, 'wasm/wasm_exec.js')).find(existsSync) ?? '',
    'utf8',
  )
  return encodeGoProgram(await readFile(output), script)
}

const cacheOf = ({ GOCACHE }: GoSettings) => path.join(GOCACHE, 'gossip-workbench')

/** Stack frames below `sourceRoot` count as the learner's code. */
export function toBuilt(file: string, code: string, sourceRoot: string): Built {
  return { kind: 'built', bundle: { file, code, sourceMap: { ...noMap, sourceRoot } } }
}

/** Builds it for this machine, as the file `program`. Returns what is wrong if that fails. */
export async function buildNative(file: string, program: string): Promise<BuildError | undefined> {
  try {
    await go(['build', '-o', program, await packageOf(file)], path.dirname(file), {})
    return undefined
  } catch (error) {
    return problemOf(error, file)
  }
}

async function problemOf(error: unknown, file: string): Promise<BuildError> {
  const { code, stderr } = error as { code?: unknown; stderr?: string }
  if (code === 'ENOENT') return { message: noGo(file) }
  if (stderr === undefined) throw error
  return problemIn(stderr, file)
}

const noMap = { version: 3, file: '', sources: [], sourcesContent: [], names: [], mappings: '' }

export const wasmTarget = { GOOS: 'js', GOARCH: 'wasm' }

export function go(args: string[], cwd: string, overrides: object): Promise<string> {
  const env = { ...process.env, ...overrides }
  return new Promise((resolve, reject) => {
    execFile('go', args, { cwd, env, maxBuffer: 1e8 }, (error, stdout, stderr) =>
      error === null ? resolve(stdout) : reject(Object.assign(error, { stderr })),
    )
  })
}

/** The whole folder, unless other programs stand in it, too. */
async function packageOf(file: string): Promise<string> {
  const folder = path.dirname(file)
  return (await findPrograms(folder)).length > 1 || moduleAround(folder) === '' ? file : '.'
}

/** The names of the files in `folder` that declare `func main`. */
export async function findPrograms(folder: string): Promise<string[]> {
  const names = (await readdir(folder, { withFileTypes: true }))
    .filter((entry) => !entry.isDirectory())
    .map(({ name }) => name)
    .filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'))
  const texts = await Promise.all(names.map((name) => readFile(path.join(folder, name), 'utf8')))
  return names.filter((_, index) => /^func main\(\)/m.test(texts[index] ?? ''))
}

/** The folder of the module that a folder belongs to; empty where it belongs to none. */
export function moduleAround(folder: string): string {
  if (existsSync(path.join(folder, 'go.mod'))) return folder
  const above = path.dirname(folder)
  return above === folder ? '' : moduleAround(above)
}

/** Parses the toolchain's errors. The first one gets a location and a code frame if `mayRead` accepts its file. */
export async function problemIn(
  stderr: string,
  file: string,
  mayRead = (_source: string) => true,
): Promise<BuildError> {
  const lines = stderr.trim().split('\n')
  const [first = [], ...others] = stderr.matchAll(/^(?:vet: )?(.+\.go):(\d+):(\d+): (.*)/gm)
  const [, name, line, column, what] = first
  if (name === undefined || what === undefined)
    return { message: `${path.basename(file)} does not build: ${lines.join(' ')}` }
  const place = { file: path.resolve(path.dirname(file), name), line: Number(line), column: Number(column) }
  const more = others.map(([text]) => ` Also ${text.replace(/^\.\//, '')}.`).join('')
  const message = `${formatLocation(place)}: ${what}.${more}`
  if (!mayRead(place.file)) return { message }
  const frame = await readCodeFrame(place)
  return { message, place, ...(frame === undefined ? {} : { frame }) }
}

const noGo = (file: string) =>
  `${path.basename(file)} is built with the Go toolchain, and there is no \`go\` on your PATH. Install it from https://go.dev/dl.`
