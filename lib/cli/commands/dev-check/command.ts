import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { json, seeds, task } from '../../options/shared-options.ts'

export const devCheckCommand = {
  name: 'check',
  summary: 'verify the tasks and their graders',
  examples: {
    'dev check': 'every task, with a few seeds',
    'dev check --task 1.1 --seeds 200': 'one task, thoroughly',
  },
  description:
    'Lists what each task is missing. ' +
    'Verifies that problem runs and stubs fail as expected, ' +
    'solutions and variants pass, stars can be earned, and known mistakes fail with the right diagnosis.',
  options: {
    task,
    seeds,
    sample: { flags: '--sample', help: 'grade one variant per task, and list the others' },
    json,
  },
} as const satisfies CliCommand

export type DevCheckInvocation = InvocationOf<typeof devCheckCommand>
