import { maxPlaygroundNodes } from '../../../playground/play/limits.ts'
import type { CliCommand, InvocationOf } from '../../options/definition.ts'
import { file, nodes, reference, seed } from '../../options/shared-options.ts'

export const playCommand = {
  name: 'play',
  aliases: ['playground'],
  arguments: '[task]',
  summary: 'run a live cluster and break it',
  examples: {
    play: 'a gossip cluster to try',
    'play 1.5 --nodes 9': 'your program',
    'play 1.2 --challenge': 'break your program',
    'play 4.3 --reference': 'our solution',
    'play play-1.5-1.plan.json': 'a saved plan',
  },
  description:
    'Runs a cluster in the terminal. ' +
    'Send requests, partition the network, crash nodes, skew clocks and drop messages, ' +
    'then rewind and try something else. ' +
    'Saving your file replays the same actions with the new code. Takes a task or a saved plan file. ' +
    'Without a workspace or --file, it runs the reference solution.',
  options: {
    file,
    nodes: { ...nodes, help: 'number of nodes', integer: { min: 1, max: maxPlaygroundNodes } },
    seed,
    reference,
    challenge: {
      flags: '--challenge [name]',
      help: "play the task's first challenge, or the named one",
      conflicts: ['nodes', 'seed'],
    },
  },
} as const satisfies CliCommand

export type PlayInvocation = InvocationOf<typeof playCommand>
