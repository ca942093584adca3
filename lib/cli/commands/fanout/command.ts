import type { CliCommand, InvocationOf } from '../definition.ts'
import {
  crashed,
  fanout,
  json,
  loss,
  maxNodes,
  model,
  nodes,
  rounds,
  seed,
  trials,
} from '../shared-options.ts'

const queryOptions = {
  nodes,
  target: {
    flags: '--target <p>',
    help: 'required probability of reaching every live node',
    decimal: { min: 0, max: 1 },
  },
  rounds,
  loss,
  crashed,
  model,
  solve: { flags: '--solve <what>', help: 'the quantity to solve for', choices: ['fanout', 'rounds'] },
  fanout,
  trials,
  seed,
  json,
} as const

export const fanoutCommand = {
  name: 'fanout',
  summary: 'calculate the fanout a cluster needs',
  examples: {
    'fanout --nodes 25 --target 0.99 --rounds 5': 'as a table',
    'fanout --nodes 25 --target 0.99 --rounds 5 --json': 'as JSON',
    'fanout --guess 100': 'a quiz',
  },
  description:
    'Calculates the smallest fanout that reaches every live node with the target probability, and compares it with textbook formulas. The result is exact unless an error bound is shown. With --model forever, informed nodes send in every round. With --model once, they send for one round. --solve rounds finds the number of rounds for a given --fanout.',
  options: {
    guess: {
      flags: '--guess <k>',
      help: 'guess the fanout that 1,000 nodes need, then see the answer',
      integer: { min: 1, max: maxNodes },
      conflicts: Object.keys(queryOptions),
    },
    ...queryOptions,
  },
} as const satisfies CliCommand

export type FanoutInvocation = InvocationOf<typeof fanoutCommand>
