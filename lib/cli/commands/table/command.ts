import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { file, reference, seed } from '../../options/shared-options.ts'

export const tableCommand = {
  name: 'table',
  aliases: ['propagation'],
  arguments: '[task]',
  defaultTask: 'current',
  runsPrograms: true,
  summary: 'watch a live propagation table',
  examples: {
    table: 'the current task',
    'table 1.3 --seed 2': 'another run of 1.3',
    'table 4.3 --reference': 'our solution',
  },
  description:
    "Runs your program on one of the task's scenarios, and shows which node has which value: live in a terminal, and as a few frames in a pipe. If your file is still the stub, or there's no workspace, it runs our solution. The run isn't graded or recorded.",
  options: { file, reference: { ...reference, conflicts: ['file'] }, seed },
} as const satisfies CliCommand

export type TableInvocation = InvocationOf<typeof tableCommand>
