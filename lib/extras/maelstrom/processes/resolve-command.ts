import { existsSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { quoteForShell } from '../../../common/quote-for-shell.ts'
import { UserError } from '../../../common/user-error.ts'
import { findExecutable } from '../../../runtime/process/find-executable.ts'
import type { SpawnCommand } from './subprocess.ts'

/** Resolves a command line to an executable, as a shell would. Throws a UserError if there is none. */
export function resolveCommand(
  [name = '', ...args]: string[],
  { cwd, env }: { cwd: string; env: NodeJS.ProcessEnv },
): SpawnCommand {
  const isPath = /[\\/]/.test(name)
  const file = resolve(cwd, name)
  const program = findExecutable(isPath ? file : name, env)
  if (program !== undefined) return { program, args, cwd }
  const tip = name.includes(' ') ? ' If that is a program and its arguments, drop the quotes.' : ''
  if (!isPath) throw new UserError('no-program', `"${name}" isn't on your PATH.${tip}`)
  if (!existsSync(file)) throw new UserError('no-file', `${file} doesn't exist. Check the path.${tip}`)
  const fix = process.platform === 'win32' ? 'Specify' : `Run \`chmod +x ${quoteForShell(name)}\`, or specify`
  throw new UserError(
    'not-executable',
    `${basename(file)} isn't executable. ${fix} an interpreter, as in \`--bin python3 ${quoteForShell(name)}\`.`,
  )
}
