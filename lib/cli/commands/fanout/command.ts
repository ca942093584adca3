import type { CliCommand, InvocationOf } from '../definition.ts'
import { json, loss, maxNodes, nodes, seed, trials } from '../shared-options.ts'

export const fanoutCommand = {
  name: 'fanout',
  summary: 'calculate the fanout a cluster needs',
  examples: {
    'fanout --nodes 25 --target 0.99 --rounds 5': 'as a table',
    'fanout --nodes 25 --target 0.99 --rounds 5 --json': 'as JSON',
  },
  description:
    'Calculates the smallest fanout that reaches every live node with the target probability. The result is exact unless an error bound is shown. With --model forever, informed nodes send in every round. With --model once, they send for one round. --solve rounds finds the number of rounds for a given --fanout.',
  options: {
    nodes,
    target: {
      flags: '--target <p>',
      help: 'required probability of reaching every live node',
      decimal: { min: 0, max: 1 },
    },
    rounds: {
      flags: '--rounds <n>',
      help: 'number of rounds, or "inf" to run until no node sends',
      integer: { min: 1, max: 1000, keyword: 'inf' },
    },
    loss,
    crashed: {
      flags: '--crashed <n>',
      help: 'number of crashed nodes; peers still contact them but get no reply',
      integer: { min: 0, max: maxNodes },
    },
    model: { flags: '--model <name>', help: 'gossip model (see above)', suggestions: ['forever', 'once'] },
    solve: { flags: '--solve <what>', help: 'the quantity to solve for', choices: ['fanout', 'rounds'] },
    fanout: {
      flags: '--fanout <k>',
      help: 'number of peers each node picks per round',
      integer: { min: 0, max: maxNodes },
    },
    formulas: { flags: '--formulas', help: 'compare the result with textbook formulas' },
    trials,
    seed,
    json,
  },
} as const satisfies CliCommand

export type FanoutInvocation = InvocationOf<typeof fanoutCommand>
