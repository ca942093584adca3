import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { basename, delimiter, join } from 'node:path'
import { UserError } from '../../simulator/protocol/user-error.ts'

/** Returns the user's editor command, which may include arguments. */
export function findEditor(env: NodeJS.ProcessEnv, platform: NodeJS.Platform): string | undefined {
  const configured = [env.VISUAL, env.EDITOR].find(
    (command) => command !== undefined && command.trim() !== '',
  )
  if (configured !== undefined) return configured
  if (platform === 'win32') return 'notepad'
  const folders = (env.PATH ?? '').split(delimiter).filter((folder) => folder !== '')
  return fallbackEditors.find((name) => folders.some((folder) => existsSync(join(folder, name))))
}

/** Resolves when the editor exits. As in Git, `command` is interpreted by the shell. */
export async function openInEditor(
  command: string,
  location: { file: string; line?: number | undefined },
  platform: NodeJS.Platform,
): Promise<void> {
  const args = buildEditorArgs(command, location)
  const child =
    platform === 'win32'
      ? spawn(`${command} ${args.map((argument) => `"${argument}"`).join(' ')}`, {
          stdio: 'inherit',
          shell: true,
        })
      : spawn('/bin/sh', ['-c', `${command} "$@"`, 'sh', ...args], { stdio: 'inherit' })
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject).once('exit', resolve)
  })
  if (code === 0) return
  const status = code === null ? 'was killed by a signal' : `exited with code ${code}`
  throw new UserError('editor-failed', `The editor (${command}) ${status}. If it didn't open, change EDITOR.`)
}

/** Builds the arguments that open a file at a line. Unknown editors get only the file. */
export function buildEditorArgs(
  command: string,
  { file, line }: { file: string; line?: number | undefined },
): string[] {
  if (line === undefined) return [file]
  const [, quoted, bare = ''] = /^\s*(?:"([^"]+)"|(\S+))/.exec(command) ?? []
  const name = basename(quoted ?? bare).replace(/\.(exe|cmd)$/, '')
  if (plusLineEditors.test(name)) return [`+${line}`, file]
  if (gotoFlagEditors.test(name)) return ['--goto', `${file}:${line}`]
  return colonLineEditors.test(name) ? [`${file}:${line}`] : [file]
}

const plusLineEditors = /^([gmn]?vim?|nano|pico|emacs(client)?|micro|kak|joe|gedit)$/
const gotoFlagEditors = /^(code(-insiders)?|codium|cursor)$/
const colonLineEditors = /^(subl|zed|hx)$/

/** The most beginner-friendly comes first. */
const fallbackEditors = ['nano', 'vim', 'vi']

export const noEditorMessage =
  'No editor found. Set EDITOR, as in EDITOR="code --wait", or open the file yourself.'
