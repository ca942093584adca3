import type { CliCommand, InvocationOf } from '../../options/definition.ts'

export const resetCommand = {
  name: 'reset',
  arguments: '<task>',
  isNeverSuggested: true,
  summary: 'back up your file and restore the stub',
  examples: { 'reset 1.1': 'start the task over', 'reset 1.5 --from 1.1': 'start from your code for 1.1' },
  description:
    'Replaces your file with the original stub, or with a copy of your code for another task, ' +
    'plus the handlers and helpers that the stub adds. ' +
    'If the tasks have different requests, the copy is a comment below the stub. ' +
    'Saves a backup of your version in the same folder. To undo a reset, copy the backup over the file. ' +
    'Your progress is unaffected.',
  options: {
    from: {
      flags: '--from <task>',
      help: 'start from a copy of your code for this task, instead of the stub',
    },
  },
} as const satisfies CliCommand

export type ResetInvocation = InvocationOf<typeof resetCommand>
