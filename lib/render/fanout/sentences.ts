// A function here returns an empty string if it has nothing to say about the results.

import { formatDuration, formatFullList, formatMetric, pluralize } from '../../common/format.ts'
import type { FanoutResults } from '../../demos/fanout/calculate.ts'
import { getMemberlistDefaults, getRetransmitScale } from '../../demos/fanout/memberlist.ts'
import { dependsOnTimers, getDeadlineMs } from '../../demos/fanout/time-model.ts'
import type { QuantileEstimate } from '../../theory/statistics/quantile-interval.ts'
import { formatInterval, formatPAll, formatProbability } from './format.ts'

const nameEveryNode = ({ crashed }: FanoutResults['query']) => `every ${crashed > 0 ? 'live ' : ''}node`

/** Unlike `formatDuration`, this never rounds. */
const formatDeadline = (ms: number) => (ms < 1000 ? `${ms} ms` : `${ms / 1000} s`)

export function describeAnswer(results: FanoutResults): string {
  const { query, fanout, rounds, reach, method, isMet, isTooClose, shortfall } = results
  const { target, maxSends } = query
  const deadlineMs = getDeadlineMs(query)
  const everyNode = `${nameEveryNode(query)}${deadlineMs === undefined ? '' : ` within ${formatDeadline(deadlineMs)}`}`
  const goal = `${everyNode} with probability ${target}`
  const doubt = isTooClose ? ' That is within sampling error, so the true answer may differ.' : ''
  switch (query.solve) {
    case 'probability': {
      const pAll = `${method === 'simulated' ? 'an estimated ' : ''}${formatPAll(reach, target).replace('~', '')}`
      const verdict = isTooClose ? 'is within sampling error of' : isMet ? 'meets' : 'misses'
      return `K = ${fanout} reaches ${everyNode} ${pAll} of the time, which ${verdict} the target of ${target}.`
    }
    case 'fanout':
      if (isMet && isTooClose)
        return `K = ${fanout} may be the smallest fanout that reaches ${goal}, but the result is within sampling error of that target.`
      if (isMet) return `K = ${fanout} is the smallest fanout that reaches ${goal}.`
      return `No K reaches ${goal}${maxSends === undefined ? ', even when nodes send to all their peers' : ''}.${doubt}`
    case 'rounds': {
      const ms = getDeadlineMs({ ...query, rounds })
      const count =
        ms === undefined
          ? pluralize(Number(rounds), 'round')
          : `${pluralize(Number(rounds), 'interval')} (${formatDeadline(ms)})`
      if (isMet) return `It takes ${count} to reach ${goal}.${doubt}`
      if (shortfall === 'rounds') return `It takes more than ${count} to reach ${goal}.${doubt}`
      return `The probability of reaching ${nameEveryNode(query)} never rises to ${target}, in any number of rounds.`
    }
  }
}

export function describeShortfall(results: FanoutResults): string {
  return `${describeObstacle(results)} ${describeAdvice(results)}`.trim()
}

function describeAdvice({ advice, query }: FanoutResults): string {
  if (advice === undefined) return ''
  const { rounds, reach, messages, isTooClose } = advice
  const setting = describeAdvisedSetting(query, advice.fanout, advice.maxSends)
  const cost =
    query.solve === 'rounds'
      ? `after ${pluralize(Number(rounds), query.intervalMs === undefined ? 'round' : 'interval')}`
      : `for about ${pluralize(Math.round(messages), 'message')}`
  const caveat = isTooClose ? ' Sampling error could change that choice.' : ''
  return `${setting}: P(all) is ${formatPAll(reach, query.target)}, ${cost}.${caveat}`
}

/** A preset's advice uses the names of its library's settings. */
function describeAdvisedSetting(
  { preset, nodes }: FanoutResults['query'],
  fanout: number,
  maxSends: number | undefined,
): string {
  const fanoutSetting = preset ? `GossipNodes = ${fanout}` : `K = ${fanout}`
  if (maxSends === undefined) return `The smallest fanout that works is ${fanoutSetting}`
  if (preset === undefined) return `The smallest send limit that works is ${maxSends}, with ${fanoutSetting}`
  const multiplier = maxSends / getRetransmitScale(nodes)
  return `The smallest RetransmitMult that works is ${multiplier}, with ${fanoutSetting}`
}

export function describeTradeOff({ tradeOff, query, rounds }: FanoutResults): string {
  if (tradeOff === undefined) return ''
  const deadlineMs = getDeadlineMs({ ...query, rounds: tradeOff.rounds })
  const limit =
    deadlineMs === undefined
      ? `${tradeOff.rounds} rounds instead of ${rounds}`
      : `a deadline of ${formatDeadline(deadlineMs)}`
  const verdict = tradeOff.isTooClose ? 'may be enough' : 'is enough'
  return `With ${limit}, K = ${tradeOff.fanout} ${verdict}.`
}

function describeObstacle({ shortfall, query, isTooClose, tradeOff }: FanoutResults): string {
  const time = dependsOnTimers(query) ? 'deadline' : 'number of rounds'
  const repair = 'Anti-entropy (task 2.4) closes the gap.'
  switch (shortfall) {
    case undefined:
      return ''
    case 'rounds': {
      if (isTooClose || tradeOff || query.solve === 'rounds') return ''
      // A shorter interval may not make up for slow hops.
      if (query.latencyMs) return 'A later deadline would meet the target.'
      if (dependsOnTimers(query)) {
        const firstWait =
          Number(query.rounds) < 1 ? 'The first node may wait a whole interval before it sends. ' : ''
        return `${firstWait}A later deadline or a shorter interval would meet the target.`
      }
      const alternative = query.solve === 'fanout' ? ' Anti-entropy (task 2.4) also closes the gap.' : ''
      return `More rounds would meet the target.${alternative}`
    }
    case 'fanout':
      return `No ${time} can meet the target without a larger fanout. ${repair}`
    case 'sends':
      return `No fanout or ${time} can meet the target, because nodes stop sending too soon. ${repair}`
    case 'network':
      return 'No setting can meet the target while every message is lost.'
  }
}

export function suggestTrials({ isTooClose, query: { target }, reach }: FanoutResults): string {
  if (!isTooClose) return ''
  // If all n runs succeed, the 99% Wilson interval starts at n / (n + z²).
  const needed = Math.ceil((6.635 * target) / (1 - target))
  const advice = 'Use --trials to simulate more runs.'
  if (needed <= (reach.interval?.trials ?? 0)) return advice
  return `Confirming this target takes at least ${pluralize(needed, 'run')}. ${advice}`
}

export function describeAssumptions({ query, fanout, rounds }: FanoutResults): string {
  const { nodes, crashed, loss, model, maxSends, solve, intervalMs, latencyMs } = query
  const [always, next] =
    intervalMs === undefined
      ? ['in every round', 'in the round']
      : [`every ${formatDeadline(intervalMs)}`, `within ${formatDeadline(intervalMs)}`]
  const span =
    intervalMs === undefined ? `for ${pluralize(Number(rounds), 'round')}` : 'on independent timers'
  const until = rounds === 'inf' ? 'until no senders remain' : span
  const limit = maxSends === undefined ? '' : ` up to ${pluralize(maxSends, 'message')} per node,`
  const rule =
    model === 'forever'
      ? `every informed node sends to K distinct peers ${always},${limit}`
      : `a node sends to K distinct peers once, ${next} after it is informed,`
  const crashes = crashed === 0 ? '' : `, ${formatMetric(crashed)} of them crashed`
  const losses = loss === 0 ? '' : `; each message is lost with probability ${loss}`
  const latency = latencyMs ? `; each hop takes ${formatDeadline(latencyMs)}` : ''
  const givenFanout = solve === 'rounds' ? `K = ${fanout}; ` : ''
  return `${givenFanout}${pluralize(nodes, 'node')}${crashes}; ${rule} ${until}${latency}${losses}.`
}

export function describeTime({ time, query, fanout, rounds }: FanoutResults): string {
  switch (time?.kind) {
    case undefined:
      return ''
    case 'too-costly':
      return 'No time estimate: this setting sends too many messages to simulate.'
    case 'too-rare':
      return `No time estimate: this setting rarely or never reaches ${nameEveryNode(query)}.`
    case 'too-few': {
      const runs = pluralize(time.trials, 'simulated run')
      return (
        `No time estimate: ${formatMetric(time.delivered)} of ${runs} reached ${nameEveryNode(query)}, ` +
        `and a p99 needs at least ${time.needed}.`
      )
    }
    case 'measured': {
      const { median, p99, pNever, trials } = time
      if (median === null) return `No median or p99 time: with K = ${fanout}, ${describeUnfinished(pNever)}.`
      const runs = pluralize(trials, 'simulated run')
      const deadline = rounds === 'inf' ? '' : ', with no deadline'
      return [
        `Time to reach ${nameEveryNode(query)}${deadline}:`,
        `median ${formatQuantile(median)}`,
        p99 === null ? `no p99: ${describeUnfinished(pNever)}` : `p99 ${formatQuantile(p99)}`,
        `The ranges are 99% confidence intervals from ${runs} with K = ${fanout}.`,
      ].join('\n')
    }
  }
}

const describeUnfinished = (pNever: number) => `${formatProbability(pNever, 1)} of runs never finish`

function formatQuantile({ value, low, high }: QuantileEstimate): string {
  return `${formatDuration(value)} (${formatDuration(low)} ${high === null ? 'or more' : `to ${formatDuration(high)}`})`
}

/** Compares the simulation with the computed probability. */
export function describeTrials({ trials, method, reach: { pAll }, query }: FanoutResults): string {
  if (trials === undefined || method === 'simulated') return ''
  const { delivered, trials: total, share, low, high } = trials
  const verdict =
    pAll >= low && pAll <= high
      ? 'It contains the computed probability.'
      : 'The computed probability is outside this interval, which happens by chance 1 time in 100.'
  const runs = pluralize(total, 'simulated run')
  const probability = formatProbability(share, query.target)
  const measured = `${formatMetric(delivered)} of ${runs} reached ${nameEveryNode(query)}: ${probability}`
  return `${measured}. The 99% confidence interval (Wilson) is ${formatInterval(trials, query.target)}. ${verdict}`
}

export function describeAccuracy({ method, errorBounds, reach, rows, query }: FanoutResults): string {
  if (reach.interval) {
    const counts = [reach.interval.trials, ...rows.map((row) => row.delivery.reach.interval?.trials ?? 0)]
    const min = Math.min(...counts)
    const max = Math.max(...counts)
    const rangeStart = min < max ? `${formatMetric(min)} to ` : ''
    const scope = rows.length > 1 ? ' per fanout' : ''
    return `Estimated from ${rangeStart}${pluralize(max, 'simulated run')}${scope}.`
  }
  const hybrid = 'Computed exactly while few nodes are informed, then approximated by mean and variance.'
  if (errorBounds === undefined) {
    const range = query.maxSends === undefined ? 'fanouts up to 20 and 200 rounds' : 'up to 20 sends per node'
    return `${hybrid} The error has been measured for ${range} only.`
  }
  const [pAll, pMiss] = [errorBounds.pAll, errorBounds.pMiss].map((bound) =>
    Number(bound.toPrecision(2)).toExponential(),
  )
  if (method === 'hybrid')
    return `${hybrid} P(all) is accurate within ${pAll}, P(some missed) to a relative ${pMiss}.`
  const inexact = rows.filter((row) => row.method !== 'exact').map(({ fanout }) => `${fanout}`)
  const exception =
    inexact.length === 0 ? '' : ` The numbers for K = ${formatFullList(inexact)} are only approximate.`
  return `Computed exactly. P(some missed) is accurate to a relative ${pMiss}.${exception}`
}

export function describePreset({ query, fanout }: FanoutResults): string {
  if (query.preset === undefined) return ''
  const defaults = getMemberlistDefaults(query.nodes)
  const changed = [
    ...(fanout === defaults.fanout ? [] : ['fanout']),
    ...(query.intervalMs === defaults.intervalMs ? [] : ['interval']),
    ...(query.maxSends === defaults.maxSends ? [] : ['send limit']),
  ]
  const overrides = changed.length === 0 ? '' : ` This result uses a different ${formatFullList(changed)}.`
  return (
    "hashicorp/memberlist's DefaultLANConfig sets GossipNodes = 3, GossipInterval = 200 ms and RetransmitMult = 4, " +
    `so a node sends 4 * ceil(log10(N+1)) = ${defaults.maxSends} times.${overrides}`
  )
}

/** Only for a query that describes a real cluster. */
export function describeOmissions({
  query: { solve, maxSends, intervalMs, latencyMs, preset },
}: FanoutResults): string {
  if (solve !== 'probability' && maxSends === undefined && intervalMs === undefined) return ''
  const repairs = preset
    ? "piggybacking on probes and memberlist's push/pull anti-entropy"
    : 'piggybacking and anti-entropy'
  const delays = latencyMs ? 'jitter' : 'latency'
  return `Not modeled: ${delays}, bursts of loss, partitions, membership changes, full packets, ${repairs}.`
}
