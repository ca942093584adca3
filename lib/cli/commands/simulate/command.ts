import type { CliCommand, InvocationOf } from '../definition.ts'
import { crashed, fanout, json, loss, model, nodes, rounds, seed } from '../shared-options.ts'

export const simulateCommand = {
  name: 'simulate',
  summary: 'simulate an epidemic in a cluster',
  examples: {
    'simulate --nodes 12': 'node by node',
    'simulate --nodes 1000000': 'as a curve',
  },
  description:
    'Simulates how a message spreads through a cluster. Set --model to push, pull, push-pull or once (each node forwards once). The same seed gives the same result.',
  options: {
    nodes,
    model: { ...model, choices: ['push', 'pull', 'push-pull', 'once'] },
    fanout,
    rounds,
    loss,
    crashed,
    seed,
    json,
  },
} as const satisfies CliCommand

export type SimulateInvocation = InvocationOf<typeof simulateCommand>
