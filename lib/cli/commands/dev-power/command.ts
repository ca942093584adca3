import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { json, seeds, task } from '../../options/shared-options.ts'

export const devPowerCommand = {
  name: 'power',
  arguments: '[files...]',
  summary: 'measure how often buggy programs pass',
  examples: {
    'dev power --task 1.1 --seeds 200': "a task's known mistakes",
    'dev power --task 1.1 wrong.ts': 'your own buggy program',
  },
  description:
    'Grades each known mistake, or the given files, with many seeds. ' +
    'Reports how often each one passes, with an upper confidence bound on that rate.',
  options: { task, seeds, json },
} as const satisfies CliCommand

export type DevPowerInvocation = InvocationOf<typeof devPowerCommand>
