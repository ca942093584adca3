import type { CliCommand, InvocationOf } from '../../options/definition.ts'

export const completionCommand = {
  name: 'completion',
  arguments: '[shell]',
  summary: 'set up tab completion',
  examples: {
    'completion --install': 'install it for your shell',
    'completion --uninstall': 'remove it',
    'completion zsh': 'only print the script',
  },
  description:
    'Sets up tab completion for commands, options, tasks and run IDs in bash, zsh and fish. The command lists the files that it changes.',
  options: {
    install: { flags: '--install', help: 'install the completion script', conflicts: ['uninstall'] },
    uninstall: { flags: '--uninstall', help: 'undo --install' },
  },
} as const satisfies CliCommand

export type CompletionInvocation = InvocationOf<typeof completionCommand>
