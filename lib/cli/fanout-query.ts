import { UserError } from '../simulator/protocol/user-error.ts'
import type { InfectionModel, RoundLimit } from '../theory/delivery.ts'
import type { CliOptions } from './options.ts'

/** What `fanout` is asked: the least K for the rounds given, or the fewest rounds for the K given. */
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

/** What a question leaves open is taken to be so; undefined where it leaves nothing open. */
export function describeAssumedDefaults({
  target,
  rounds,
  solve = 'fanout',
  model,
}: CliOptions): string | undefined {
  const options = [
    ...(target === undefined ? [`--target ${usualTarget}`] : []),
    ...(rounds === undefined && solve === 'fanout' ? [`--rounds ${usualRounds(model)}`] : []),
  ]
  return options.length === 0 ? undefined : `Assumed: ${options.join(' ')}.`
}

const usualTarget = 0.99
const usualRounds = (model: string | undefined): RoundLimit => (model === 'once' ? 'inf' : 5)

/** Throws a UserError for a question that has no sense. */
export function parseFanoutQuery(options: CliOptions): FanoutQuery {
  const { nodes, target = usualTarget, fanout, crashed = 0, loss = 0, solve = 'fanout' } = options
  const model = modelOf(options.model ?? 'forever')
  if (nodes === undefined) throw new UserError('no-question', noQuestion)
  if (crashed >= nodes) throw new UserError('nobody-alive', formatAllCrashedError(nodes))
  if (target === 1 && loss > 0 && nodes - crashed > 1) throw new UserError('never-certain', neverCertain)
  const common = { nodes, crashed, loss, target, model }
  if (solve === 'rounds') {
    if (fanout === undefined) throw new UserError('no-fanout', noFanout)
    if (options.rounds !== undefined) throw new UserError('rounds-given', roundsGiven)
    if (fanout > nodes - 1) throw new UserError('fanout-too-large', tooLarge(fanout, nodes))
    return { ...common, solve: 'rounds', fanout, maxRounds: patience(common) }
  }
  if (fanout !== undefined) throw new UserError('fanout-given', fanoutGiven)
  const rounds = options.rounds ?? usualRounds(model)
  if (rounds === 'inf' && model === 'forever') throw new UserError('never-ends', neverEnds)
  if (rounds !== 'inf' && rounds > (patience(common) ?? rounds))
    throw new UserError('too-long', tooLong(common))
  return { ...common, solve: 'fanout', rounds }
}

/** The more is lost, the longer few stay few, and each of so many states is carried on for itself. */
function patience({
  nodes,
  crashed,
  loss,
}: {
  nodes: number
  crashed: number
  loss: number
}): number | undefined {
  return loss > 0.4 && nodes - crashed > 20_000 ? 200 : undefined
}

function modelOf(name: string): InfectionModel {
  if (name !== 'forever' && name !== 'once') throw new UserError('no-such-model', noSuchModel(name))
  return name
}

const noQuestion =
  'Say how many nodes there are, such as --nodes 25; and, if you like, how surely all are to be reached and in how many rounds: --target 0.99 --rounds 5.'
const noFanout = 'To look for the rounds it takes a fanout, such as --solve rounds --fanout 3.'
const fanoutGiven =
  'The fanout is what is looked for; to give it and look for the rounds, add --solve rounds and leave --rounds out.'
const roundsGiven = 'The rounds are what is looked for, so leave --rounds out.'
const neverEnds =
  'With --model forever nobody stops sending, so --rounds must be a number; inf goes with --model once.'
const neverCertain =
  'With --loss above 0 nothing is certain: all messages to a node can be lost, so --target must be below 1.'
const noSuchModel = (name: string) =>
  `There is no model "${name}" here: it is forever (who is informed sends in every round) or once (in one round alone).`
const tooLong = ({ loss }: { loss: number }) =>
  `For so many nodes and a loss of ${loss} no more than 200 rounds are worked out: it would take minutes.`
export const formatAllCrashedError = (nodes: number) =>
  `The source must be alive, so of ${nodes} nodes at most ${nodes - 1} can have crashed.`
const tooLarge = (fanout: number, nodes: number) =>
  `A node cannot send to ${fanout} distinct others where there are ${nodes - 1}: --fanout must be at most ${nodes - 1}.`
