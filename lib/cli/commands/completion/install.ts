import { appendFileSync, existsSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { withDiskErrors } from '../../../course/workspace/disk-error.ts'
import { isGeneratedFile, writeAtomically, writeGeneratedFile } from '../../../course/workspace/user-files.ts'
import type { Shell } from './scripts.ts'

/** `rcFile` has to source the script. fish doesn't need one, because it loads conf.d automatically. */
type InstallPaths = { script: string; rcFile?: string }

/** Installs the script so that the shell loads it on startup. Returns a message for each change. */
export function installCompletion(shell: Shell, text: string, env: NodeJS.ProcessEnv): string[] {
  const { script, rcFile } = getInstallPaths(shell, env)
  writeGeneratedFile(script, text, marker)
  const changes = [`Wrote ${script}.`]
  if (rcFile === undefined) return changes
  const lines = readLines(rcFile)
  const line = buildSourceLine(script)
  if (lines.includes(toLatin1(line))) return changes
  // A missing final newline stays missing, so that uninstalling restores the exact bytes.
  withDiskErrors(rcFile, () => appendOrRollBack(rcFile, lines.at(-1) === '' ? `${line}\n` : `\n${line}`))
  return [...changes, `Added a line to ${rcFile}: ${line}`]
}

/** Undoes `installCompletion`. Returns a message for each change. */
export function uninstallCompletion(shell: Shell, env: NodeJS.ProcessEnv): string[] {
  const { script, rcFile } = getInstallPaths(shell, env)
  const changes: string[] = []
  const lines = rcFile === undefined ? [] : readLines(rcFile)
  const line = toLatin1(buildSourceLine(script))
  if (rcFile !== undefined && lines.includes(line)) {
    const rest = lines.filter((other) => other !== line).join('\n')
    withDiskErrors(rcFile, () => writeAtomically(rcFile, Buffer.from(rest, 'latin1')))
    changes.push(`Removed the line from ${rcFile}.`)
  }
  if (isGeneratedFile(script, marker)) {
    withDiskErrors(script, () => rmSync(script))
    changes.push(`Removed ${script}.`)
  }
  return changes
}

function getInstallPaths(
  shell: Shell,
  { HOME = homedir(), XDG_DATA_HOME, XDG_CONFIG_HOME, ZDOTDIR }: NodeJS.ProcessEnv,
): InstallPaths {
  const data = join(XDG_DATA_HOME || join(HOME, '.local', 'share'), 'gossip-workbench')
  switch (shell) {
    case 'bash':
      return { script: join(data, 'completion.bash'), rcFile: join(HOME, '.bashrc') }
    case 'zsh':
      return { script: join(data, 'completion.zsh'), rcFile: join(ZDOTDIR || HOME, '.zshrc') }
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

/** Part of a function name in each script. It identifies an installed script as ours, so don't change it. */
const marker = '_workbench_npx'

/** Discards errors, so that a deleted script or a conflicting definition doesn't clutter every new shell. */
const buildSourceLine = (script: string) => `source '${script.replaceAll("'", "'\\''")}' 2> /dev/null`
