import { setImmediate } from 'node:timers/promises'
import { UserError } from '../../../simulator/protocol/user-error.ts'
import { createRng } from '../../../simulator/random.ts'
import type { EpidemicConfig, EpidemicResult } from '../../../theory/epidemic/epidemic.ts'
import { iterateEpidemic } from '../../../theory/epidemic/run-epidemic.ts'
import { validateCrashed, validateFanout } from '../fanout/query.ts'
import type { SimulateInvocation } from './command.ts'

/** Larger clusters need gigabytes of memory. */
const maxNodes = 10_000_000
/** The JSON output omits per-node details for larger clusters. */
const maxListedNodes = 1000
/** The cap for `--rounds inf`. */
const maxRounds = 10_000

export async function run({ options, context }: SimulateInvocation): Promise<number> {
  const { seed = 1 } = options
  const epidemic = parseEpidemic(options)
  const rounds = iterateEpidemic(epidemic, createRng(seed, 'epidemic'))
  let step = rounds.next()
  for (; !step.done; step = rounds.next()) {
    // Lets Ctrl-C interrupt a large simulation.
    await setImmediate()
    context.signal.throwIfAborted()
  }
  if (options.json) context.printJson(epidemicToJson(epidemic, seed, step.value))
  else {
    const { renderEpidemic } = await import('../../../ui/text/epidemic/epidemic-text.ts')
    context.print(...renderEpidemic(epidemic, seed, step.value, context.style))
  }
  return 0
}

function parseEpidemic(options: SimulateInvocation['options']): EpidemicConfig {
  const { nodes, model = 'push', loss = 0, crashed = 0, rounds = 'inf' } = options
  if (nodes === undefined) throw new UserError('no-nodes', 'Specify a cluster size, such as --nodes 25.')
  if (nodes > maxNodes)
    throw new UserError(
      'too-many-nodes',
      'The limit is 10,000,000 nodes. For more, use `npx workbench fanout`.',
    )
  const { fanout = Math.min(2, nodes - 1) } = options
  validateFanout(fanout, nodes)
  validateCrashed(crashed, nodes)
  return { nodes, fanout, loss, crashed, mode: model, rounds: rounds === 'inf' ? maxRounds : rounds }
}

function epidemicToJson(
  { rounds: _, mode, ...epidemic }: EpidemicConfig,
  seed: number,
  result: EpidemicResult,
) {
  const { informed, messages } = result
  const alive = epidemic.nodes - epidemic.crashed
  return {
    model: mode,
    ...epidemic,
    seed,
    rounds: informed.length - 1,
    informed: informed.at(-1),
    coverage: (informed.at(-1) ?? 0) / alive,
    messages: messages.at(-1),
    byRound: informed.map((count, round) => ({ round, informed: count, messages: messages[round] })),
    ...(epidemic.nodes <= maxListedNodes && { learned: listInfections(result) }),
  }
}

/** Lists each informed node with the round and the sender that informed it. The source has no sender. */
function listInfections({ informedInRound, informedBy }: EpidemicResult) {
  return Array.from(informedInRound, (round, node) => ({
    node,
    round,
    from: round === 0 ? null : informedBy[node],
  })).filter(({ round }) => round >= 0)
}
