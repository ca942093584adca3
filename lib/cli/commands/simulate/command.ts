import type { CliCommand, InvocationOf } from '../definition.ts'
import { crashed, fanout, json, loss, model, nodes, rounds, seed, trials } from '../shared-options.ts'

export const simulateCommand = {
  name: 'simulate',
  summary: 'simulate an epidemic in a cluster',
  examples: {
    'simulate --nodes 12': 'node by node',
    'simulate --nodes 1000000': 'as a curve',
    'simulate --nodes 500 --model blind-coin --k 3': 'a rumor',
    'simulate --reproduce demers': 'the 1987 tables',
  },
  description:
    'Simulates how a message spreads through a cluster. Set --model to push, pull, push-pull or once (each node forwards once). You can also choose a rumor-mongering model, in which nodes eventually stop sending: feedback-counter, feedback-coin, blind-counter or blind-coin. The same seed gives the same result.',
  options: {
    nodes,
    model,
    fanout,
    k: {
      flags: '--k <k>',
      help: 'when a node stops spreading a rumor: after k contacts (counter) or with probability 1/k (coin)',
      integer: { min: 1, max: 1000 },
    },
    pull: { flags: '--pull', help: 'spread the rumor by pull instead of push' },
    rounds,
    loss,
    crashed,
    seed,
    reproduce: { flags: '--reproduce <paper>', help: "reproduce a paper's tables", choices: ['demers'] },
    trials,
    json,
  },
} as const satisfies CliCommand

export type SimulateInvocation = InvocationOf<typeof simulateCommand>
