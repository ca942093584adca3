import type { CliCommand, InvocationOf } from '../../options/definition.ts'

export const solutionCommand = {
  name: 'solution',
  arguments: '<task>',
  summary: 'print the reference solution',
  examples: {
    'solution 1.1': 'compare it with yours',
    'solution 1.1 --spoil': 'see it before you pass',
  },
  description: 'Prints the reference solution. You must pass the task first, or use --spoil.',
  options: {
    spoil: { flags: '--spoil', help: "show the solution even if you haven't passed" },
    variants: { flags: '--variants', help: 'also print alternative solutions' },
  },
} as const satisfies CliCommand

export type SolutionInvocation = InvocationOf<typeof solutionCommand>
