import { UserError } from '../../../common/user-error.ts'
import type { InfectionModel, RoundLimit } from '../../../theory/delivery.ts'
import type { FanoutInvocation } from './command.ts'

/** Asks for the minimum fanout given a round limit, or the minimum rounds given a fanout. */
export type FanoutQuery = {
  nodes: number
  crashed: number
  loss: number
  target: number
  model: InfectionModel
} & (
  | { solve: 'fanout'; rounds: RoundLimit }
  | { solve: 'rounds'; fanout: number; maxRounds: number | undefined }
)

export function describeAssumedDefaults({
  target,
  rounds,
  solve = 'fanout',
  model,
}: FanoutInvocation['options']): string | undefined {
  const options = [
    ...(target === undefined ? [`--target ${defaultTarget}`] : []),
    ...(rounds === undefined && solve === 'fanout' ? [`--rounds ${defaultRounds(model)}`] : []),
  ]
  return options.length === 0 ? undefined : `Assumed: ${options.join(' ')}.`
}

const defaultTarget = 0.99
const defaultRounds = (model: string | undefined): RoundLimit => (model === 'once' ? 'inf' : 5)

export function parseFanoutQuery(options: FanoutInvocation['options']): FanoutQuery {
  const { nodes, target = defaultTarget, fanout, crashed = 0, loss = 0, solve = 'fanout' } = options
  const { model = 'forever' } = options
  if (model !== 'forever' && model !== 'once')
    throw new UserError('no-such-model', `Unknown model "${model}". Choose forever or once.`)
  if (nodes === undefined)
    throw new UserError('no-question', 'Specify --nodes, as in --nodes 25 --target 0.99 --rounds 5.')
  validateCrashed(crashed, nodes)
  if (target === 1 && loss > 0 && nodes - crashed > 1)
    throw new UserError('never-certain', 'With --loss, delivery is never certain. Use a --target below 1.')
  const common = { nodes, crashed, loss, target, model } as const
  // High loss prolongs the early phase of the epidemic, which is computed state by state and can take minutes.
  const maxRounds = loss > 0.4 && nodes - crashed > 20_000 ? 200 : undefined
  if (solve === 'rounds') {
    if (fanout === undefined) throw new UserError('no-fanout', '--solve rounds requires --fanout.')
    if (options.rounds !== undefined)
      throw new UserError('rounds-given', "--solve rounds can't be used with --rounds.")
    validateFanout(fanout, nodes)
    return { ...common, solve: 'rounds', fanout, maxRounds }
  }
  if (fanout !== undefined)
    throw new UserError('fanout-given', 'To use --fanout, add --solve rounds and omit --rounds.')
  const rounds = options.rounds ?? defaultRounds(model)
  if (rounds === 'inf' && model === 'forever')
    throw new UserError('never-ends', '--rounds inf requires --model once, or the nodes never stop sending.')
  if (rounds !== 'inf' && maxRounds !== undefined && rounds > maxRounds)
    throw new UserError(
      'too-long',
      `--rounds must be at most ${maxRounds} at this cluster size and loss rate.`,
    )
  return { ...common, solve: 'fanout', rounds }
}

function validateCrashed(crashed: number, nodes: number): void {
  if (crashed >= nodes)
    throw new UserError('nobody-alive', `--crashed must be at most ${nodes - 1}: the source must stay alive.`)
}

function validateFanout(fanout: number, nodes: number): void {
  if (fanout >= nodes)
    throw new UserError('fanout-too-large', `--fanout must be at most ${nodes - 1}, the number of peers.`)
}
