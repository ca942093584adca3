import { win32 } from 'node:path'
import { spawn } from 'cross-spawn'
import which from 'which'
import { UserError } from '../../common/user-error.ts'

/** Returns the user's editor command, which may include arguments. */
export function findEditor(env: NodeJS.ProcessEnv, platform: NodeJS.Platform): string | undefined {
  const configured = [env.VISUAL, env.EDITOR].find(
    (command) => command !== undefined && command.trim() !== '',
  )
  if (configured !== undefined) return configured
  if (platform === 'win32') return 'notepad'
  return fallbackEditors.find((name) => which.sync(name, { path: env.PATH ?? '', nothrow: true }) !== null)
}

/** Resolves when the editor exits. As in Git, a POSIX shell interprets `command`. Windows only splits it. */
export async function openInEditor(
  command: string,
  location: { file: string; line?: number | undefined },
  platform: NodeJS.Platform,
): Promise<void> {
  const args = buildEditorArgs(command, location)
  const [program = '', ...programArgs] =
    platform === 'win32' ? splitWords(command) : ['/bin/sh', '-c', `${command} "$@"`, 'sh']
  const child = spawn(program, [...programArgs, ...args], { stdio: 'inherit' })
  const status = await new Promise<string | undefined>((resolve) => {
    child.once('error', () => resolve("didn't start"))
    child.once('exit', (code) => {
      if (code === 0) resolve(undefined)
      else resolve(code === null ? 'was killed by a signal' : `exited with code ${code}`)
    })
  })
  if (status === undefined) return
  throw new UserError('editor-failed', `The editor (${command}) ${status}. If it didn't open, change EDITOR.`)
}

/** Builds the arguments that open a file at a line. Unknown editors get only the file. */
export function buildEditorArgs(
  command: string,
  { file, line }: { file: string; line?: number | undefined },
): string[] {
  if (line === undefined) return [file]
  // The Windows version accepts both path separators.
  const name = win32.basename(splitWords(command)[0] ?? '').replace(/\.(exe|cmd)$/i, '')
  if (plusLineEditors.test(name)) return [`+${line}`, file]
  if (gotoFlagEditors.test(name)) return ['--goto', `${file}:${line}`]
  return colonLineEditors.test(name) ? [`${file}:${line}`] : [file]
}

/** Splits at spaces outside double quotes. */
function splitWords(command: string): string[] {
  return (command.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''))
}

const plusLineEditors = /^([gmn]?vim?|nano|pico|emacs(client)?|micro|kak|joe|gedit)$/
const gotoFlagEditors = /^(code(-insiders)?|codium|cursor)$/
const colonLineEditors = /^(subl|zed|hx)$/

/** The most beginner-friendly comes first. */
const fallbackEditors = ['nano', 'vim', 'vi']

export const noEditorMessage =
  'No editor found. Set EDITOR, as in EDITOR="code --wait", or open the file yourself.'
