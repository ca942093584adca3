import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { file, json, nodes, seconds } from '../../options/shared-options.ts'

export const exploreCommand = {
  name: 'explore',
  arguments: '[task]',
  defaultTask: 'current',
  summary: 'model-check your program on small clusters',
  examples: {
    'explore 4.1': 'search for 10 seconds',
    'explore 4.1 --nodes 3 --faults 1': 'only these sizes',
    'explore 4.1 --file a.js': 'another file',
  },
  description:
    'Grading samples a few schedules. ' +
    'This command tries all of them, smallest clusters first: ' +
    'every ordering of messages, drops, delays, duplicates, partitions and client requests. ' +
    'If it finds a failure, it prints the shortest failing schedule and exits with code 1. ' +
    'Open that schedule with `replay`. Otherwise, it prints the sizes it verified and exits with code 0.',
  options: {
    nodes: { ...nodes, help: 'number of nodes' },
    values: { flags: '--values <n>', help: 'number of client requests', integer: { min: 1, max: 9 } },
    faults: { flags: '--faults <n>', help: 'maximum faults per schedule', integer: { min: 0, max: 5 } },
    seconds,
    file,
    json,
  },
} as const satisfies CliCommand

export type ExploreInvocation = InvocationOf<typeof exploreCommand>
