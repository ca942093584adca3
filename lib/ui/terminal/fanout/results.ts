import { createRng } from '../../../simulator/random.ts'
import { computeDelivery, type DeliveryStats, type InfectionModel } from '../../../theory/delivery.ts'
import type { EpidemicResult } from '../../../theory/epidemic/epidemic.ts'
import { runEpidemic } from '../../../theory/epidemic/run-epidemic.ts'
import { meetsTarget } from '../../../theory/minimum-fanout.ts'
import { findSmallest } from '../../../theory/search.ts'
import { computeIndependentMiss } from '../../../theory/textbook.ts'

/** What can be turned on the fanout screen. */
export type FanoutSettings = {
  nodes: number
  fanout: number
  rounds: number
  loss: number
  model: InfectionModel
}

/** What follows from the settings: by theory, and in one run with the dice of `sampleSeed`. */
export type FanoutResults = {
  method: 'exact' | 'hybrid'
  delivery: DeliveryStats
  /** The fanouts next to the one chosen, and it. */
  rows: { fanout: number; delivery: DeliveryStats }[]
  /** The smallest fanout that informs everybody with at least the chance of `target`, if one does. */
  target: number
  minFanout: number | null
  /** What (1 − K/(N−1))^R says of one node: the formula that is often printed. */
  independent: number
  sample: EpidemicResult
}

/** More than this is worked out by the hybrid, so that every key is answered at once. */
const mostExact = 200
const target = 0.99

export function resultsOf(settings: FanoutSettings, sampleSeed: number): FanoutResults {
  const { nodes, fanout, rounds, loss, model } = settings
  const spread = { nodes, fanout, loss, crashed: 0 }
  const method = nodes <= mostExact ? 'exact' : 'hybrid'
  const by = (k: number): DeliveryStats => {
    const other = { ...spread, fanout: k }
    return computeDelivery(other, model, rounds, method) ?? computeDelivery(other, model, rounds, 'hybrid')
  }
  const nearby = [fanout - 1, fanout, fanout + 1].filter((k) => k >= 1 && k < nodes)
  return {
    method,
    delivery: by(fanout),
    rows: nearby.map((k) => ({ fanout: k, delivery: by(k) })),
    target,
    minFanout: findSmallest((k) => meetsTarget(by(k).reach, target), 1, nodes - 1),
    independent: computeIndependentMiss(spread, rounds),
    sample: runEpidemic(
      { ...spread, mode: model === 'forever' ? 'push' : 'once', rounds },
      createRng(sampleSeed, 'fanout screen'),
    ),
  }
}
