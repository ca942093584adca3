import type { CliCommand, InvocationOf } from '../../options/definition.ts'

export const solutionCommand = {
  name: 'solution',
  arguments: '[task] [design]',
  defaultTask: 'current',
  summary: 'print the reference solution or another design',
  examples: {
    'solution 1.1': 'compare it with yours',
    'solution 1.1 acked-flood': 'read another design',
    'solution 1.1 --spoil': 'see it before you pass',
  },
  description:
    'Prints the reference solution, or the design that you name, and lists the other designs. ' +
    'You must pass the task first, or use --spoil.',
  options: {
    spoil: { flags: '--spoil', help: "show the solution even if you haven't passed" },
    variants: { flags: '--variants', help: 'also print all the other designs' },
  },
} as const satisfies CliCommand

export type SolutionInvocation = InvocationOf<typeof solutionCommand>
