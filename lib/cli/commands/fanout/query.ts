import { UserError } from '../../../common/user-error.ts'
import { type FanoutQuery, isTooLargeToSimulate } from '../../../demos/fanout/calculate.ts'
import { getMemberlistDefaults } from '../../../demos/fanout/memberlist.ts'
import { getMaxTrials } from '../../../demos/fanout/monte-carlo.ts'
import {
  dependsOnTimers,
  getDeadlineMs,
  getLatencyInIntervals,
  maxLatencyInIntervals,
} from '../../../demos/fanout/time-model.ts'
import type { RoundLimit } from '../../../theory/delivery.ts'
import { defaultNodes, type FanoutOptions } from './read-options.ts'

const defaultRounds = 5

/** Lists the defaults that the answer depends on. An evaluated probability doesn't depend on the target. */
export function describeAssumedDefaults(
  { nodes, target, rounds, deadline }: FanoutOptions,
  query: FanoutQuery,
): string | undefined {
  const deadlineMs = getDeadlineMs(query)
  const options = [
    ...(nodes === undefined ? [`--nodes ${query.nodes}`] : []),
    ...(target === undefined && query.solve !== 'probability' ? [`--target ${query.target}`] : []),
    ...(rounds === undefined && deadlineMs === undefined && query.solve !== 'rounds'
      ? [`--rounds ${query.rounds}`]
      : []),
    ...(deadline === undefined && deadlineMs !== undefined ? [`--deadline ${deadlineMs}`] : []),
  ]
  return options.length === 0 ? undefined : `Assumed: ${options.join(' ')}.`
}

/** Options override the preset. Throws a UserError if they contradict each other, or would take too long. */
export function parseFanoutQuery(options: FanoutOptions): FanoutQuery {
  const query = buildQuery(options)
  if (query.trials !== undefined && query.nodes > 1_000_000)
    throw new UserError('too-many-nodes', '--trials supports up to 1,000,000 nodes.')
  if (isTooLargeToSimulate(query))
    throw new UserError(
      'too-large-to-simulate',
      query.maxSends === undefined
        ? 'This setting sends too many messages to simulate on timers. Use --rounds without --interval or --deadline.'
        : 'This setting sends too many messages to simulate over time. Ask for the final result with --rounds inf, and no --deadline.',
    )
  const fanout = query.solve === 'fanout' ? estimateFanout(query) : query.fanout
  const maxTrials = getMaxTrials({ ...query, fanout })
  if ((query.trials ?? 0) > maxTrials)
    throw new UserError(
      'too-many-trials',
      `--trials must be at most ${maxTrials} for this setting, or it would simulate over 2 billion messages. Use fewer trials or nodes.`,
    )
  if (query.showsFormulas && dependsOnTimers(query))
    throw new UserError(
      'no-formulas',
      "--formulas can't be used with --interval: the formulas count synchronous rounds.",
    )
  return query
}

/** About the fanout that a search ends on: it must multiply to the cluster's size within the rounds. */
function estimateFanout({ nodes, rounds }: FanoutQuery & { solve: 'fanout' }): number {
  return Math.min(nodes - 1, rounds === 'inf' ? Math.log(nodes) : nodes ** (1 / Math.max(1, rounds)))
}

function buildQuery(options: FanoutOptions): FanoutQuery {
  const { solve } = options
  const { setting, fanout, deadline } = parseSetting(options)
  if (solve === 'rounds') {
    if (fanout === undefined) throw new UserError('no-fanout', '--solve rounds requires --fanout.')
    if (options.rounds !== undefined)
      throw new UserError('rounds-given', "--solve rounds can't be used with --rounds.")
    return { ...setting, solve: 'rounds', fanout, maxRounds: getMaxRounds(setting) }
  }
  if (solve === 'fanout' && options.fanout !== undefined)
    throw new UserError('fanout-given', "--solve fanout can't be used with --fanout. Omit one of them.")
  const givenRounds = deadline ?? options.rounds
  const rounds = chooseRounds(setting, givenRounds)
  const showsTradeOff = givenRounds === undefined && !options.json
  if (solve === 'fanout' || fanout === undefined)
    return { ...setting, solve: 'fanout', rounds, showsTradeOff }
  return { ...setting, solve: 'probability', fanout, rounds, showsTradeOff }
}

/** The part of a query that doesn't depend on what it solves for. */
type Setting = Omit<FanoutQuery, 'solve'>

/** Applies the defaults and the preset, and validates the result. `deadline` is in intervals. */
function parseSetting(options: FanoutOptions) {
  const { nodes = defaultNodes, target = 0.99, crashed = 0, loss = 0, preset, trials, seed } = options
  const { model = 'forever' } = options
  if (model !== 'forever' && model !== 'once')
    throw new UserError('no-such-model', `Unknown model "${model}". Choose forever or once.`)
  validateCrashed(crashed, nodes)
  if (target === 1 && loss > 0 && nodes - crashed > 1)
    throw new UserError('never-certain', 'With --loss, delivery is never certain. Use a --target below 1.')
  validateSendLimit(options)
  const defaults = preset && getMemberlistDefaults(nodes)
  const {
    fanout = defaults?.fanout,
    maxSends = defaults?.maxSends,
    interval: intervalMs = defaults?.intervalMs,
  } = options
  if (fanout !== undefined) validateFanout(fanout, nodes)
  const deadline = parseDeadline(options, intervalMs)
  if (options.latency) validateLatency(options.latency, intervalMs)
  const showsFormulas = options.formulas === true
  const setting: Setting = {
    nodes,
    crashed,
    loss,
    target,
    model,
    maxSends,
    intervalMs,
    latencyMs: options.latency,
    preset,
    trials,
    seed,
    showsFormulas,
  }
  return { setting, fanout, deadline }
}

/** The given number of rounds, or a default. Throws a UserError if that many can't be computed. */
function chooseRounds(setting: Setting, givenRounds: RoundLimit | undefined): RoundLimit {
  const stopsSending = setting.model === 'once' || setting.maxSends !== undefined
  // On timers, a value may wait a whole interval at each hop, and then spends the latency in flight.
  const intervalsPerHop = 1 + getLatencyInIntervals(setting)
  const rounds = givenRounds ?? (stopsSending ? 'inf' : defaultRounds * intervalsPerHop)
  const maxRounds = getMaxRounds(setting)
  if (rounds === 'inf' && !stopsSending)
    throw new UserError(
      'never-ends',
      '--rounds inf requires --max-sends or --model once, or the nodes never stop sending.',
    )
  if (rounds !== 'inf' && maxRounds !== undefined && rounds > maxRounds)
    throw new UserError(
      'too-long',
      `--rounds must be at most ${maxRounds} at this cluster size and loss rate.`,
    )
  return rounds
}

function getMaxRounds({ nodes, crashed, loss, intervalMs }: Setting): number | undefined {
  // High loss prolongs the early phase of the epidemic, which is computed state by state and can take minutes.
  const isSlowToCompute = intervalMs === undefined && loss > 0.4 && nodes - crashed > 20_000
  return isSlowToCompute ? 200 : undefined
}

/** Returns the deadline in intervals. */
function parseDeadline(
  { deadline, rounds, solve }: FanoutOptions,
  intervalMs: number | undefined,
): number | undefined {
  if (deadline === undefined) return undefined
  if (rounds !== undefined)
    throw new UserError('two-deadlines', '--deadline and --rounds both limit the time. Omit one of them.')
  if (solve === 'rounds')
    throw new UserError('deadline-given', "--solve rounds can't be used with --deadline. Omit one of them.")
  if (intervalMs === undefined)
    throw new UserError(
      'no-interval',
      "--deadline requires --interval, the time between a node's rounds. To count rounds instead, use --rounds.",
    )
  return deadline / intervalMs
}

function validateLatency(latencyMs: number, intervalMs: number | undefined): void {
  if (intervalMs === undefined)
    throw new UserError('no-interval', "--latency requires --interval, the time between a node's rounds.")
  const max = maxLatencyInIntervals * intervalMs
  if (latencyMs > max)
    throw new UserError(
      'latency-too-large',
      `--latency must be at most ${max}, which is ${maxLatencyInIntervals} intervals.`,
    )
}

function validateSendLimit({ maxSends, preset, model, formulas }: FanoutOptions): void {
  if (maxSends === undefined && preset === undefined) return
  const flag = maxSends === undefined ? '--preset' : '--max-sends'
  if (model === 'once')
    throw new UserError(
      'two-send-limits',
      `${flag} and --model once both limit a node's sends. Omit one of them.`,
    )
  if (formulas)
    throw new UserError(
      'no-formulas',
      `--formulas can't be used with ${flag}: the formulas have no send limit.`,
    )
}

function validateCrashed(crashed: number, nodes: number): void {
  if (crashed >= nodes)
    throw new UserError('nobody-alive', `--crashed must be at most ${nodes - 1}: the source must stay alive.`)
}

function validateFanout(fanout: number, nodes: number): void {
  if (fanout >= nodes)
    throw new UserError(
      'fanout-too-large',
      `--fanout must be at most ${nodes - 1}, the number of peers, but it's ${fanout}.`,
    )
}
