import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { all } from '../../options/shared-options.ts'

export const showCommand = {
  name: 'show',
  aliases: ['next'],
  arguments: '[task]',
  defaultTask: 'unfinished',
  summary: 'print a task',
  examples: {
    'show 1.1': "what to build and how it's graded",
    'show 1.1 --all': 'with details and background',
  },
  description:
    "Prints a task's problem, idea, goal and checks. " +
    "The problem is a real run of an earlier design, on your own code if you've passed that task. " +
    'With --all, it also explains each check and lists real-world uses of the technique.',
  options: { all },
  runsPrograms: true,
} as const satisfies CliCommand

export type ShowInvocation = InvocationOf<typeof showCommand>
