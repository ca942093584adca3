import { appendFileSync, existsSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import type { Environment } from '../context.ts'
import { isGeneratedFile, writeAtomically, writeGeneratedFile } from '../user-files.ts'
import type { Shell } from './scripts.ts'

/** Where a shell's script lies, and the file that has to name it, if the shell doesn't look there by itself. */
type Places = { script: string; startUp?: string }

/** Puts a script where the shell reads it whenever it starts. Returns what was changed, a sentence each. */
export function installCompletion(shell: Shell, text: string, env: Environment): string[] {
  const { script, startUp } = placesOf(shell, env)
  writeGeneratedFile(script, text, marker)
  const changes = [`Wrote ${script}.`]
  if (startUp === undefined) return changes
  const lines = readLines(startUp)
  const line = lineFor(script)
  if (lines.includes(toLatin1(line))) return changes
  // A missing final newline stays missing, so that uninstalling restores the exact bytes.
  withDiskErrors(startUp, () => appendOrRollBack(startUp, lines.at(-1) === '' ? `${line}\n` : `\n${line}`))
  return [...changes, `Added a line to ${startUp}, which reads it: ${line}`]
}

/** Takes back what \`install\` did; returns what was changed, which may be nothing. */
export function uninstallCompletion(shell: Shell, env: Environment): string[] {
  const { script, startUp } = placesOf(shell, env)
  const changes: string[] = []
  const lines = startUp === undefined ? [] : readLines(startUp)
  const line = toLatin1(lineFor(script))
  if (startUp !== undefined && lines.includes(line)) {
    const rest = lines.filter((other) => other !== line).join('\n')
    withDiskErrors(startUp, () => writeAtomically(startUp, Buffer.from(rest, 'latin1')))
    changes.push(`Took the line out of ${startUp}.`)
  }
  if (isGeneratedFile(script, marker)) {
    withDiskErrors(script, () => rmSync(script))
    changes.push(`Removed ${script}.`)
  }
  return changes
}

function placesOf(
  shell: Shell,
  { HOME = homedir(), XDG_DATA_HOME, XDG_CONFIG_HOME, ZDOTDIR }: Environment,
): Places {
  const data = join(XDG_DATA_HOME || join(HOME, '.local', 'share'), 'gossip-workbench')
  switch (shell) {
    case 'bash':
      return { script: join(data, 'completion.bash'), startUp: join(HOME, '.bashrc') }
    case 'zsh':
      return { script: join(data, 'completion.zsh'), startUp: join(ZDOTDIR || HOME, '.zshrc') }
    case 'fish':
      return {
        script: join(XDG_CONFIG_HOME || join(HOME, '.config'), 'fish', 'conf.d', 'gossip-workbench.fish'),
      }
  }
}

/** Latin-1 maps each byte to one character, so a file in any encoding survives the round trip. */
function readLines(file: string): string[] {
  return withDiskErrors(file, () => (existsSync(file) ? readFileSync(file, 'latin1') : '')).split('\n')
}

const toLatin1 = (text: string) => Buffer.from(text).toString('latin1')

function appendOrRollBack(file: string, text: string): void {
  const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0
  try {
    appendFileSync(file, text)
  } catch (error) {
    if (existsSync(file)) truncateSync(file, size)
    throw error
  }
}

/** Part of a function name in every version of the scripts. */
const marker = '_workbench_npx'

/** Nothing is said where the script is gone, or another program has defined the same as it. */
const lineFor = (script: string) => `source '${script.replaceAll("'", "'\\''")}' 2> /dev/null`
