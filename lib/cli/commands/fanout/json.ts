import type { FanoutResults } from '../../../demos/fanout/calculate.ts'
import type { SampledReach } from '../../../demos/fanout/monte-carlo.ts'
import { getDeadlineMs, needsSimulation } from '../../../demos/fanout/time-model.ts'
import type { RoundLimit } from '../../../theory/delivery.ts'
import { computeIndependentMiss } from '../../../theory/textbook.ts'

/**
 * The JSON format calls the error bounds `promise`, and the one-sender bound's miss probability `independent`. Fields
 * that don't apply are undefined, so they aren't printed.
 */
export function fanoutToJson(results: FanoutResults) {
  const { query, method, errorBounds, shortfall, minSends, isTooClose, time, trials } = results
  const { nodes, target, loss, crashed, model, maxSends, intervalMs, preset } = query
  return {
    nodes,
    target,
    fanout: query.solve === 'fanout' ? undefined : query.fanout,
    rounds: query.solve === 'rounds' ? undefined : query.rounds,
    loss,
    crashed,
    model,
    maxSends,
    intervalMs,
    deadlineMs: getDeadlineMs(query),
    preset,
    method,
    promise: errorBounds ?? null,
    ...answerToJson(results),
    shortfall,
    minSends: minSends?.maxSends,
    minSendsTooClose: minSends?.isTooClose,
    tooClose: method === 'simulated' ? isTooClose : undefined,
    timeMs:
      time &&
      (time.kind === 'measured'
        ? { median: time.median.value, p99: time.p99.value }
        : { median: null, p99: null }),
    timeSample: time,
    trials,
  }
}

function answerToJson({ query, fanout, rounds, isMet, rows, delivery }: FanoutResults) {
  const reachToJson = ({ pAll, pMiss, missed, interval }: SampledReach) => ({
    pAll,
    pAllInterval: interval,
    pMiss,
    coverage: 1 - missed / (query.nodes - query.crashed),
  })
  const getBound = (k: number, limit: RoundLimit) =>
    query.maxSends === undefined && !needsSimulation(query)
      ? computeIndependentMiss({ ...query, fanout: k }, limit)
      : null
  switch (query.solve) {
    case 'probability':
      return { ...reachToJson(delivery.reach), messages: delivery.messages, meetsTarget: isMet }
    case 'fanout':
      return {
        minFanout: isMet ? fanout : null,
        table: rows.map((row) => ({
          fanout: row.fanout,
          ...reachToJson(row.delivery.reach),
          messages: row.delivery.messages,
          independent: getBound(row.fanout, rounds),
        })),
      }
    case 'rounds':
      return {
        minRounds: isMet ? rounds : null,
        table: delivery.byRound.map((reach, round) => ({
          rounds: round,
          ...reachToJson(reach),
          independent: getBound(fanout, round),
        })),
      }
  }
}
