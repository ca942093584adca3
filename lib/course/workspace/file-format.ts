import { statSync } from 'node:fs'
import { basename } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { ignoreDiskError, readRegularFile } from './disk-error.ts'

export type FileFormat =
  | { kind: 'binary'; system: 'Linux' | 'macOS' | 'Windows'; isGo: boolean; detectsRaces: boolean }
  /** `interpreter` is the shebang's command, without a leading `env` if that only searches the PATH. */
  | { kind: 'script'; interpreter: [string, ...string[]]; hasCrlf: boolean }
  | { kind: 'other' }

/** The magic numbers of ELF, Mach-O (64-bit and universal) and PE files, in hex. */
const magicNumbers = [
  ['7f454c46', 'Linux'],
  ['cffaedfe', 'macOS'],
  ['cafebabe000000', 'macOS'],
  ['4d5a', 'Windows'],
] as const

/** Go's linker writes this into every executable, even a stripped one. */
const goBuildInfoMarker = Buffer.from('\xff Go buildinf:', 'latin1')

/** The line of that build information that `go build -race` adds. */
const goRaceSetting = '\nbuild\t-race=true\n'

/** Identifies a program by its content. A missing or unreadable file is `other`. */
export function readFileFormat(file: string): FileFormat {
  const content = readExecutable(file)
  const head = content.toString('hex', 0, 8)
  // A Java class file starts like a universal Mach-O file.
  const [, system] = magicNumbers.find(([magic]) => head.startsWith(magic) && !file.endsWith('.class')) ?? []
  if (system !== undefined && content.includes(0))
    return {
      kind: 'binary',
      system,
      isGo: content.includes(goBuildInfoMarker),
      detectsRaces: content.includes(goRaceSetting),
    }
  // Rust's inner attributes also start with "#!".
  const [, line = '', carriageReturn] =
    /^\uFEFF?#!(?!\[)(.*)(\r)?/.exec(content.toString('utf8', 0, 1024)) ?? []
  const [program, ...args] = parseShebang(line)
  if (program === undefined) return { kind: 'other' }
  return { kind: 'script', interpreter: [program, ...args], hasCrlf: carriageReturn !== undefined }
}

export function isDenoOrBunScript(format: FileFormat): boolean {
  return format.kind === 'script' && format.interpreter.some((word) => /^(deno|bun)$/.test(basename(word)))
}

/** Splits at spaces outside quotes, and removes the quotes. */
export function splitCommandLine(line: string): string[] {
  return (line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/(["'])(.*?)\1/g, '$2'))
}

function parseShebang(line: string): string[] {
  const [program = '', ...args] = splitCommandLine(line)
  if (basename(program) !== 'env') return program === '' ? [] : [program, ...args]
  const [first = '', ...rest] = args
  const command = [first.replace(/^(-S|--split-string=?)/, ''), ...rest].filter((word) => word !== '')
  const needsEnv = /^-|=/.test(command[0] ?? '')
  return needsEnv ? [program, ...command] : command
}

/** Several times the size of a program that embeds its runtime, as Bun's and GraalVM's do. */
const maxExecutableMb = 500

/** A missing or unreadable file has no bytes. Throws a UserError if the file is too large. */
export function readExecutable(file: string): Buffer {
  if ((ignoreDiskError(() => statSync(file).size) ?? 0) > maxExecutableMb * 2 ** 20)
    throw new UserError(
      'executable-too-large',
      `${file} is too large: an executable can have at most ${maxExecutableMb} MB. Strip it, or start it from a shell script.`,
    )
  return readRegularFile(file) ?? Buffer.alloc(0)
}
