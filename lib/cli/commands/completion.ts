import { basename, join } from 'node:path'
import { findPackageRoot } from '../../course/track/root.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Invocation } from '../command.ts'
import { installCompletion, uninstallCompletion } from '../completion/install.ts'
import { buildCompletionScript, shells } from '../completion/scripts.ts'

export async function run({ args: [named], options, context }: Invocation): Promise<number> {
  const { env, print } = context
  const asked = named ?? basename(env.SHELL ?? '')
  const shell = shells.find((name) => name === asked)
  if (shell === undefined) throw new UserError('unknown-shell', whichShell(asked))
  if (options.uninstall) {
    const changes = uninstallCompletion(shell, env)
    print(...(changes.length === 0 ? [nothingThere(shell)] : changes))
    return 0
  }
  const script = buildCompletionScript(shell, [
    process.execPath,
    join(findPackageRoot(), 'dist', 'workbench.js'),
  ])
  if (options.install) print(...installCompletion(shell, script, env), tryIt(shell))
  else print(script)
  return 0
}

const whichShell = (asked: string) =>
  `${asked === '' ? 'It is not known which shell you use' : `There is no completion for "${asked}"`}. Name one of ${shells.join(', ')}: npx workbench completion bash --install`
const nothingThere = (shell: string) => `Nothing was installed for ${shell}.`
const tryIt = (shell: string) =>
  `Open a new terminal and press Tab behind \`npx workbench gr\`. To take it all back: npx workbench completion ${shell} --uninstall`
