import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { json, seed, task } from '../../options/shared-options.ts'

export const mistakesCommand = {
  name: 'mistakes',
  arguments: '[mistake]',
  summary: 'browse common mistakes',
  examples: {
    mistakes: 'list all mistakes',
    'mistakes no-dedup': 'its cause and fix',
    'mistakes --task 2.1': 'the mistakes for one task',
    'mistakes no-dedup --run': 'see it fail',
  },
  description:
    'Lists the mistakes that the graders can diagnose. Specify a mistake or a task to see causes and fixes. Add --run to grade an example program that makes the mistake. If several tasks share the mistake, choose one with --task.',
  options: { task, run: { flags: '--run', help: 'grade an example program with this mistake' }, seed, json },
} as const satisfies CliCommand

export type MistakesInvocation = InvocationOf<typeof mistakesCommand>
