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
    "Runs your program on the task's example, and shows what each node has after each event. In a terminal, the rows appear one at a time, and each save replays them. If your file is still the stub, or there's no workspace, it runs our solution. The run isn't graded or recorded.",
  options: { file, reference: { ...reference, conflicts: ['file'] }, seed },
} as const satisfies CliCommand

export type TableInvocation = InvocationOf<typeof tableCommand>
