import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { lang } from '../../options/shared-options.ts'

export const solutionCommand = {
  name: 'solution',
  arguments: '[task] [design]',
  defaultTask: 'current',
  summary: 'print the reference solution or another design',
  examples: {
    'solution 1.1': 'compare it with yours',
    'solution 1.1 acked-flood': 'read another design',
    'solution 1.1 --spoil': 'see it before you pass',
    'solution 1.1 --mine': 'your last program that passed',
  },
  description:
    'Prints the reference solution, or the design that you name, and lists the other designs. ' +
    'Only the reference solution has a Go version. ' +
    'You must pass the task first, or use --spoil. ' +
    'With --mine, name a file in place of a design to print another file of your program.',
  options: {
    spoil: { flags: '--spoil', help: "show the solution even if you haven't passed" },
    variants: { flags: '--variants', help: 'also print all the other designs' },
    lang,
    mine: {
      flags: '--mine',
      help: 'print your last program that passed',
      conflicts: ['spoil', 'variants', 'lang'],
    },
  },
} as const satisfies CliCommand

export type SolutionInvocation = InvocationOf<typeof solutionCommand>
