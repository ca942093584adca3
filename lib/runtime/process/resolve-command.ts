import { accessSync, constants, existsSync, statSync } from 'node:fs'
import { basename, delimiter, resolve } from 'node:path'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { SpawnCommand } from './subprocess.ts'

/** Resolves a command line to an executable, as a shell would. Throws a UserError if there is none. */
export function resolveCommand(
  [name = '', ...args]: string[],
  { cwd, env }: { cwd: string; env: NodeJS.ProcessEnv },
): SpawnCommand {
  const program = /[\\/]/.test(name) ? resolve(cwd, name) : findOnPath(name, env)
  if (program === undefined) {
    const quotingTip = name.includes(' ') ? ' Put its arguments outside the quotes.' : ''
    const tip = existsSync(resolve(cwd, name)) ? ` For the file in this folder, use ./${name}.` : quotingTip
    throw new UserError('no-program', `"${name}" isn't on your PATH.${tip}`)
  }
  if (!existsSync(program)) throw new UserError('no-file', `${program} doesn't exist.`)
  if (!isExecutable(program))
    throw new UserError(
      'not-executable',
      `${basename(program)} isn't executable. Run \`chmod +x ${name}\`, or specify an interpreter, as in \`--bin python3 ${name}\`.`,
    )
  return { program, args, cwd }
}

function findOnPath(name: string, { PATH = '' }: NodeJS.ProcessEnv): string | undefined {
  const folders = PATH.split(delimiter).filter((folder) => folder !== '')
  return folders.map((folder) => resolve(folder, name)).find((file) => existsSync(file) && isExecutable(file))
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK)
    return statSync(file).isFile()
  } catch {
    return false
  }
}
