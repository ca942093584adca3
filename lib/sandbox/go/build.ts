import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import { type BuildProblem, type Bundle, frameAt, placeText } from '../place.ts'
import { goCode } from './code.ts'
import { libraryChanges } from './library-changes.ts'

type Built = { kind: 'built'; bundle: Bundle } | { kind: 'build-error'; problem: BuildProblem }

/**
 * Builds the package that a file is in, as WebAssembly, with the toolchain on this machine. That keeps what it has compiled, and
 * builds nothing twice.
 */
export async function buildGo(file: string): Promise<Built> {
  const folder = path.dirname(file)
  try {
    const { GOROOT = '', GOCACHE = '' } = JSON.parse(await go(['env', '-json', 'GOROOT', 'GOCACHE'], folder))
    const own = path.join(GOCACHE, 'gossip-workbench')
    await mkdir(own, { recursive: true })
    const program = path.join(own, `${createHash('sha256').update(file).digest('hex').slice(0, 16)}.wasm`)
    const overlay = await libraryChanges(GOROOT, own)
    const what = await packageOf(file)
    await go(['build', '-overlay', overlay, '-o', program, what], folder)
    const script = await readFile(
      ['lib', 'misc'].map((top) => path.join(GOROOT, top, 'wasm/wasm_exec.js')).find(existsSync) ?? '',
      'utf8',
    )
    const code = goCode(await readFile(program), script)
    return {
      kind: 'built',
      bundle: { file, code, sourceMap: { ...noMap, sourceRoot: moduleAround(folder) } },
    }
  } catch (error) {
    return { kind: 'build-error', problem: await problemOf(error, file) }
  }
}

/** Builds it for this machine, as the file `program`. Returns what is wrong if that fails. */
export async function buildNative(file: string, program: string): Promise<BuildProblem | undefined> {
  try {
    await go(['build', '-o', program, await packageOf(file)], path.dirname(file), {})
    return undefined
  } catch (error) {
    return problemOf(error, file)
  }
}

async function problemOf(error: unknown, file: string): Promise<BuildProblem> {
  const { code, stderr } = error as { code?: unknown; stderr?: string }
  if (code === 'ENOENT') return { message: noGo(file) }
  if (stderr === undefined) throw error
  return problemIn(stderr, file)
}

const noMap = { version: 3, file: '', sources: [], sourcesContent: [], names: [], mappings: '' }

function go(args: string[], cwd: string, target: object = { GOOS: 'js', GOARCH: 'wasm' }): Promise<string> {
  const env = { ...process.env, ...target }
  return new Promise((resolve, reject) => {
    execFile('go', args, { cwd, env, maxBuffer: 1e8 }, (error, stdout, stderr) =>
      error === null ? resolve(stdout) : reject(Object.assign(error, { stderr })),
    )
  })
}

/** The whole folder, unless other programs stand in it, too. */
async function packageOf(file: string): Promise<string> {
  const folder = path.dirname(file)
  const names = (await readdir(folder)).filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'))
  const texts = await Promise.all(names.map((name) => readFile(path.join(folder, name), 'utf8')))
  const programs = texts.filter((text) => /^func main\(\)/m.test(text)).length
  return programs > 1 || moduleAround(folder) === '' ? file : '.'
}

/** The folder of the module that a folder belongs to; empty where it belongs to none. */
function moduleAround(folder: string): string {
  if (existsSync(path.join(folder, 'go.mod'))) return folder
  const above = path.dirname(folder)
  return above === folder ? '' : moduleAround(above)
}

/** The toolchain names the package first, and then what is wrong, each in a line with its place. */
async function problemIn(stderr: string, file: string): Promise<BuildProblem> {
  const lines = stderr.trim().split('\n')
  const [first = [], ...others] = stderr.matchAll(/^(?:vet: )?(.+\.go):(\d+):(\d+): (.*)/gm)
  const [, name, line, column, what] = first
  if (name === undefined || what === undefined)
    return { message: `${path.basename(file)} does not build: ${lines.join(' ')}` }
  const place = { file: path.resolve(path.dirname(file), name), line: Number(line), column: Number(column) }
  const frame = await frameAt(place)
  const more = others.map(([text]) => ` Also ${text.replace(/^\.\//, '')}.`).join('')
  return { message: `${placeText(place)}: ${what}.${more}`, place, ...(frame === undefined ? {} : { frame }) }
}

const noGo = (file: string) =>
  `${path.basename(file)} is built with the Go toolchain, and there is no \`go\` on your PATH. Install it from https://go.dev/dl.`
