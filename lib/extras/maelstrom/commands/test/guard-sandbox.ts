import { basename } from 'node:path'
import { UserError } from '../../../../common/user-error.ts'
import { resolveProgram } from '../resolve-program.ts'
import type { TestInvocation } from './command.ts'

/**
 * Without --real, `test` promises to simulate source files, so this rejects one that would run without the
 * sandbox. Any other program can only run that way, which it says first.
 */
export function guardSandbox(
  { options: { bin, real }, context }: TestInvocation,
  { isTask }: { isTask: boolean },
): void {
  if (bin === undefined || real) return
  const program = resolveProgram(bin, context)
  const reject = (reason: string) =>
    new UserError(
      'needs-real',
      `${reason} To run it in real time, without the sandbox, add --real before --bin.`,
    )
  if (program.kind === 'source') {
    if (program.args.length > 0)
      throw reject(
        `The simulator can't pass arguments to ${basename(program.file)}. To simulate it, remove them.`,
      )
    if (isTask) throw reject('For a task, --bin starts real processes. To simulate the program, use --file.')
    return
  }
  const [name = ''] = bin
  if (/\.(go|[mc]?[jt]sx?)$/i.test(name))
    throw reject(`The simulator can't run ${basename(name)}, because of its extension or its shebang line.`)
  context.notify(`${basename(name)} runs in real time, without the sandbox.`)
}
