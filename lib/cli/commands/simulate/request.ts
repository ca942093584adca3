import { UserError } from '../../../simulator/protocol/user-error.ts'
import type { EpidemicConfig, GossipMode } from '../../../theory/epidemic/epidemic.ts'
import type { RumorConfig } from '../../../theory/epidemic/rumor.ts'
import { validateCrashed, validateFanout } from '../fanout/query.ts'
import type { SimulateInvocation } from './command.ts'

export type SimulationRequest =
  | { kind: 'epidemic'; epidemic: EpidemicConfig }
  | { kind: 'rumor'; rumor: RumorConfig }
  | { kind: 'demers'; runs: number }

const gossipModes: readonly string[] = ['push', 'pull', 'push-pull', 'once'] satisfies GossipMode[]
const rumorModelPattern = /^(feedback|blind)-(counter|coin)$/

/** Larger clusters need gigabytes of memory. */
const maxNodes = 10_000_000
/** The cap for `--rounds inf`. */
const maxRounds = 10_000
/** Gives narrow confidence intervals in under a minute. */
const defaultDemersRuns = 2000

export function parseSimulationRequest(options: SimulateInvocation['options']): SimulationRequest {
  if (options.reproduce !== undefined) return { kind: 'demers', runs: options.trials ?? defaultDemersRuns }
  if (options.trials !== undefined)
    throw new UserError(
      'trials-without-tables',
      '--trials works only with --reproduce or with `npx workbench fanout`.',
    )
  const { nodes, model = 'push' } = options
  if (nodes === undefined)
    throw new UserError('no-nodes', 'Specify a cluster size, such as --nodes 25, or use --reproduce demers.')
  if (nodes > maxNodes)
    throw new UserError(
      'too-many-nodes',
      'The limit is 10,000,000 nodes. For more, use `npx workbench fanout`.',
    )
  const rumor = rumorModelPattern.exec(model)
  if (rumor !== null) return parseRumor(rumor, nodes, options)
  if (!gossipModes.includes(model))
    throw new UserError(
      'no-such-model',
      `Unknown model "${model}". Choose push, pull, push-pull, once, feedback-counter, feedback-coin, blind-counter or blind-coin.`,
    )
  return { kind: 'epidemic', epidemic: parseEpidemic(model as GossipMode, nodes, options) }
}

function parseEpidemic(
  mode: GossipMode,
  nodes: number,
  options: SimulateInvocation['options'],
): EpidemicConfig {
  const { fanout = Math.min(2, nodes - 1), loss = 0, crashed = 0, rounds = 'inf', k, pull } = options
  if (k !== undefined || pull)
    throw new UserError('rumors-only', '--k and --pull require a rumor model, such as feedback-counter.')
  validateFanout(fanout, nodes)
  validateCrashed(crashed, nodes)
  return { nodes, fanout, loss, crashed, mode, rounds: rounds === 'inf' ? maxRounds : rounds }
}

function parseRumor(
  [, feedbackMode, stopRule]: RegExpExecArray,
  nodes: number,
  options: SimulateInvocation['options'],
): SimulationRequest {
  const { fanout, loss, crashed, rounds, k = 2, pull } = options
  if ([fanout, loss, crashed, rounds].some((option) => option !== undefined)) {
    throw new UserError('not-for-rumors', "Rumor models don't take --fanout, --loss, --crashed or --rounds.")
  }
  if (nodes === 1) throw new UserError('rumor-alone', 'Rumor models need at least 2 nodes.')
  const rumor = { nodes, direction: pull ? 'pull' : 'push', feedbackMode, stopRule, k } as RumorConfig
  return { kind: 'rumor', rumor }
}
