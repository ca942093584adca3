import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { file, json, seconds, seed, verbose } from '../../options/shared-options.ts'

export const fuzzCommand = {
  name: 'fuzz',
  arguments: '[task]',
  defaultTask: 'current',
  summary: 'test your program on random fault schedules',
  examples: {
    'fuzz 1.5': 'search for 10 seconds',
    'fuzz 1.5 --runs 5000': 'a fixed number of runs',
    'fuzz 1.5 --file a.js': 'another file',
  },
  description:
    'Grading includes a few runs whose cluster size, faults and requests ' +
    "are drawn at random from the task's fault model. " +
    'This command keeps drawing such runs. If one fails, it prints the shrunk failure and exits with code 1. ' +
    'Otherwise, it prints what the runs covered and exits with code 0.',
  options: {
    runs: {
      flags: '--runs <n>',
      help: 'number of generated runs',
      integer: { min: 1, max: 1_000_000 },
      conflicts: ['seconds'],
    },
    seconds,
    seed,
    file,
    verbose,
    json,
  },
} as const satisfies CliCommand

export type FuzzInvocation = InvocationOf<typeof fuzzCommand>
