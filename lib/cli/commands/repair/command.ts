import type { CliCommand, InvocationOf } from '../../options/definition.ts'

export const repairCommand = {
  name: 'repair',
  arguments: '<challenge>',
  summary: 'fix a program that you broke in a challenge',
  examples: {
    'repair zombie': 'make your copy, or check it',
    'repair zombie --watch': 'check it on every save',
    'repair zombie --attack': 'try to break your copy',
  },
  description:
    "Copies the program of an outage or a top mistake into the workspace's repairs/ folder, " +
    "once you've won its challenge. " +
    'Then replays your attacks on the copy, grades it on its task, and searches for a new attack. ' +
    'Exits with 0 only if the copy survives all three. `list --challenges` names the challenges.',
  options: {
    watch: { flags: '--watch', help: 'check again whenever the copy changes' },
    hint: { flags: '--hint', help: 'show how to fix the program', conflicts: ['watch', 'attack'] },
    attack: { flags: '--attack', help: 'attack your copy in the playground', conflicts: ['watch'] },
  },
} as const satisfies CliCommand

export type RepairInvocation = InvocationOf<typeof repairCommand>
