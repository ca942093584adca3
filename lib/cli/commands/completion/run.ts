import { basename, join } from 'node:path'
import { UserError } from '../../../common/user-error.ts'
import { localizeCommands } from '../../../course/launcher.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import type { CompletionInvocation } from './command.ts'
import { installCompletion, uninstallCompletion } from './install.ts'
import { buildCompletionScript, shells } from './scripts.ts'

export async function run({ args: [shellArg], options, context }: CompletionInvocation): Promise<number> {
  const { env, print } = context
  const shellName = shellArg ?? basename(env.SHELL ?? '')
  const shell = shells.find((name) => name === shellName)
  if (shell === undefined) {
    const problem = shellName === '' ? "Can't detect your shell" : `Unsupported shell "${shellName}"`
    throw new UserError(
      'unknown-shell',
      `${problem}. Specify one of ${shells.join(', ')}: npx workbench completion bash --install`,
    )
  }
  if (options.uninstall) {
    const changes = uninstallCompletion(shell, env)
    print(changes.join('\n') || `Completion isn't installed for ${shell}.`)
    return 0
  }
  const script = buildCompletionScript(shell, [
    process.execPath,
    join(findPackageRoot(), 'dist', 'workbench.js'),
  ])
  if (options.install) {
    print(...installCompletion(shell, script, env))
    const example = localizeCommands('npx workbench gr')
    // Shells complete by command name, so `node <path>` can't be completed.
    print(
      /^(npx |gossip-)workbench /.test(example)
        ? `To try it, open a new terminal, type \`${example}\` and press Tab.`
        : 'Completion works once gossip-workbench is on your PATH or installed in your project.',
    )
    print(localizeCommands(`To undo: npx workbench completion ${shell} --uninstall`))
  } else print(script)
  return 0
}
