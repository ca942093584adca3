import type { CliCommand } from '../commands/definition.ts'

export const setupCommands: CliCommand[] = [
  {
    name: 'doctor',
    summary: 'check your installation',
    examples: { doctor: 'Node.js, sandbox, workspace, editor and terminal' },
    description:
      "Tests everything the workbench depends on and suggests fixes. Exits with code 3 if a requirement isn't met.",
    options: [],
    load: () => import('../commands/doctor/run.ts'),
  },
  {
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
    options: ['install', 'uninstall'],
    load: () => import('../commands/completion/run.ts'),
  },
]
