import { existsSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, extname, join, resolve } from 'node:path'
import { formatBinOption } from '../../../common/bin-option.ts'
import { ignoreUserError, UserError } from '../../../common/user-error.ts'
import {
  type FileFormat,
  isDenoOrBunScript,
  readFileFormat,
  splitCommandLine,
} from '../../../course/workspace/file-format.ts'
import { describeFolder } from '../../../course/workspace/folder-advice.ts'
import { checkProgramFile, resolveGoMainFile } from '../../../course/workspace/program-file.ts'
import { resolveCommand } from '../processes/resolve-command.ts'
import type { SpawnCommand } from '../processes/subprocess.ts'
import type { TestProgram } from '../workloads/run-test.ts'

type Shell = { cwd: string; env: NodeJS.ProcessEnv }

export type ProgramWarning = 'go-binary' | 'crlf-shebang'
type ResolvedCommand = { kind: 'command'; command: SpawnCommand; warning?: ProgramWarning }

/** The interpreters for scripts that have no shebang. */
const interpreters: Record<string, string[]> = {
  '.cjs': [process.execPath],
  '.jar': ['java', '-jar'],
  '.js': [process.execPath],
  '.mjs': [process.execPath],
  '.py': [process.platform === 'win32' ? 'python' : 'python3'],
  '.rb': ['ruby'],
  '.sh': ['sh'],
}

/** Resolves the words after --bin to a source file if the simulator supports it, and to a command otherwise. */
export function resolveProgram(argv: string[], shell: Shell): TestProgram & { warning?: ProgramWarning } {
  const [name = '', ...args] = argv[0] === 'node' && argv.length > 1 ? argv.slice(1) : argv
  const file = resolveGoMainFile(resolve(shell.cwd, expandHome(name, shell)))
  const isSource = /^\.(go|[mc]?[jt]s)$/i.test(extname(file)) && existsSync(file)
  // In `--bin go run .`, "go" is a command even if a folder has that name.
  const isShadowed =
    args.length > 0 && findOnPath(name, shell) !== undefined && !isFile(resolve(shell.cwd, name))
  if (!isSource || isShadowed || isDenoOrBunScript(readFileFormat(file)))
    return resolveExecutable(argv, shell)
  checkProgramFile(file)
  return { kind: 'source', file, args }
}

/** Resolves the words after --bin to a command that starts one node. Throws a UserError if there is none. */
export function resolveExecutable([word = '', ...args]: string[], shell: Shell): ResolvedCommand {
  const name = expandHome(word, shell)
  const file = resolve(shell.cwd, name)
  const onPath = findOnPath(name, shell)
  // A name with arguments is usually an interpreter. On its own it's a local file, as in Maelstrom: "echo" is a node.
  if (onPath !== undefined && (args.length > 0 || !existsSync(file))) {
    const command = { ...onPath, args: [...onPath.args, ...args] }
    return args.length > 0
      ? { kind: 'command', command }
      : checkBinary(command, readFileFormat(command.program))
  }
  if (!existsSync(file)) return resolveMissingFile(name, args, shell)
  const source = resolveGoMainFile(file)
  if (statSync(source).isDirectory()) throw new UserError('is-a-folder', describeFolder(file))
  const format = readFileFormat(file)
  if (format.kind === 'script') return resolveScript(file, args, format, shell)
  if (format.kind === 'other') rejectSourceCode(source)
  const interpreter = format.kind === 'other' ? interpreters[extname(file).toLowerCase()] : undefined
  if (interpreter !== undefined)
    return { kind: 'command', command: resolveInterpreter(interpreter, file, args, shell) }
  rejectForeignBinary(file, format)
  return checkBinary(resolveCommand([isBareName(name) ? `./${name}` : name, ...args], shell), format)
}

/** `sourceFlag` is the option that takes a source file. */
export function describeProgramWarning(warning: ProgramWarning, sourceFlag: '--bin' | '--file'): string {
  return warning === 'go-binary'
    ? 'This is a compiled Go program, so it runs in real time. ' +
        `For a fast, repeatable run in the simulator, pass its source instead, as in ${sourceFlag} main.go. ` +
        'The simulator hides data races, so add --race to check for them.'
    : "The script's shebang line ends in CRLF. The workbench runs it anyway, but Maelstrom can't. " +
        'Convert the file to LF line endings.'
}

function resolveScript(
  file: string,
  args: string[],
  { interpreter, hasCrlf }: Extract<FileFormat, { kind: 'script' }>,
  shell: Shell,
): ResolvedCommand {
  if (hasCrlf && /^(ba|da|z)?sh$/.test(basename(interpreter[0])))
    throw new UserError(
      'crlf-script',
      `${basename(file)} has CRLF line endings, which a shell can't run. Convert the file to LF line endings.`,
    )
  const command = resolveInterpreter(interpreter, file, args, shell)
  return { kind: 'command', command, ...(hasCrlf && { warning: 'crlf-shebang' }) }
}

/** Starting the interpreter directly works on Windows and without the executable bit. */
function resolveInterpreter(
  [program = '', ...flags]: string[],
  file: string,
  args: string[],
  shell: Shell,
): SpawnCommand {
  // An absolute path may be specific to the author's machine.
  const name = !isBareName(program) && isFile(resolve(shell.cwd, program)) ? program : basename(program)
  // `env A=1 python` fails only once it runs, which would look like the node's own crash.
  const needed =
    (basename(name) === 'env' &&
      flags.every((word) => !/^(-|PATH=)/.test(word)) &&
      flags.find((word) => !word.includes('='))) ||
    name
  if (isBareName(needed) && findOnPath(needed, shell) === undefined)
    throw new UserError(
      'no-interpreter',
      `${basename(file)} needs "${needed}", which isn't on your PATH. Install it, or put another interpreter before the file name.`,
    )
  return resolveCommand([name, ...flags, file, ...args], shell)
}

function resolveMissingFile(name: string, args: string[], shell: Shell): ResolvedCommand {
  try {
    // On Windows, the name may lack its extension.
    const command = resolveCommand([name, ...args], shell)
    return checkBinary(command, readFileFormat(command.program))
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    const [first = '', ...rest] = splitCommandLine(name)
    if (rest.length > 0 && (findOnPath(first, shell) || isFile(resolve(shell.cwd, first)))) {
      const option = formatBinOption([first, ...rest, ...args])
      throw new UserError(
        error.code,
        '--bin takes a program and its arguments as separate words, so drop the quotes. ' +
          `End the command with:\n  ${option}`,
      )
    }
    if (/[\\/]go[\\/]bin[\\/]/.test(name))
      throw new UserError(
        'no-file',
        `${name} doesn't exist. Run \`go install\`, or pass the source, such as main.go.`,
      )
    if (!isBareName(name) || name.includes(' ')) throw error
    throw new UserError(
      'no-program',
      `"${name}" isn't in this folder or on your PATH. Install it, or check the name after --bin.`,
    )
  }
}

function rejectSourceCode(file: string): void {
  if (/^\.(go|[mc]?ts)$/i.test(extname(file)))
    throw new UserError('source-file', `${basename(file)} is source code. Use --file instead of --bin.`)
  if (/^\.(c|cc|cpp|cs|hs|java|kt|rs|toml|zig)$/i.test(extname(file)))
    throw new UserError(
      'source-file',
      `${basename(file)} isn't a program. Compile it, and pass the executable.`,
    )
}

function rejectForeignBinary(file: string, format: FileFormat): void {
  const system =
    ({ darwin: 'macOS', win32: 'Windows' } as Record<string, string>)[process.platform] ?? 'Linux'
  if (format.kind !== 'binary' || format.system === system) return
  // WSL runs Windows programs.
  if (format.system === 'Windows' && process.env.WSL_DISTRO_NAME !== undefined) return
  const advice = format.isGo ? 'Pass its Go source instead, such as main.go' : 'Rebuild it on this machine'
  throw new UserError('foreign-binary', `${basename(file)} was built for ${format.system}. ${advice}.`)
}

function checkBinary(command: SpawnCommand, format: FileFormat): ResolvedCommand {
  const isGoNode = format.kind === 'binary' && format.isGo && basename(command.program, '.exe') !== 'go'
  // Someone who built with the race detector wants real processes.
  return { kind: 'command', command, ...(isGoNode && !format.detectsRaces && { warning: 'go-binary' }) }
}

function findOnPath(name: string, shell: Shell): SpawnCommand | undefined {
  return isBareName(name) ? ignoreUserError(() => resolveCommand([name], shell)) : undefined
}

/** Shells don't expand the tilde in `--bin=~/x` or in quotes, and cmd.exe never does. */
function expandHome(name: string, { env }: Shell): string {
  return /^~[\\/]/.test(name) ? join(env.HOME ?? homedir(), name.slice(2)) : name
}

const isBareName = (name: string) => !/[\\/]/.test(name)
const isFile = (path: string) => existsSync(path) && statSync(path).isFile()
