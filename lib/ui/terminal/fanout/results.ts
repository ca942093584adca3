import { createRng } from '../../../simulator/random.ts'
import { computeDelivery, type DeliveryStats, type InfectionModel } from '../../../theory/delivery.ts'
import { runEpidemic } from '../../../theory/epidemic/run-epidemic.ts'
import { listNearbyFanouts, meetsTarget } from '../../../theory/minimum-fanout.ts'
import { findSmallest } from '../../../theory/search.ts'
import type { FanoutReport } from '../../text/epidemic/fanout-text.ts'

export type FanoutSettings = Record<'nodes' | 'rounds' | 'loss' | 'fanout', number> & {
  model: InfectionModel
}

/** `rows` surround the minimum fanout, while `delivery` is for the fanout in the settings. */
export type FanoutResults = Pick<FanoutReport, 'question' | 'answer' | 'rows' | 'delivery'>

/** The exact method is too slow to run on every key press for larger clusters. */
const maxExactNodes = 200
const target = 0.99

export function computeResults(settings: FanoutSettings): FanoutResults {
  const { nodes, rounds, model } = settings
  const question = { ...settings, crashed: 0, target }
  const method = nodes <= maxExactNodes ? 'exact' : 'hybrid'
  const cache: DeliveryStats[] = []
  const getDelivery = (fanout: number) => {
    const params = { ...question, fanout }
    cache[fanout] ??=
      computeDelivery(params, model, rounds, method) ?? computeDelivery(params, model, rounds, 'hybrid')
    return cache[fanout]
  }
  const minFanout = findSmallest((fanout) => meetsTarget(getDelivery(fanout).reach, target), 1, nodes - 1)
  const nearby = listNearbyFanouts(minFanout ?? nodes - 1, nodes)
  const rows = nearby.map((fanout) => ({ fanout, delivery: getDelivery(fanout) }))
  return { question, answer: { minFanout, method }, rows, delivery: getDelivery(settings.fanout) }
}

/** The number of nodes reached after each round of one simulated run, starting with round 0. */
export function simulateRun(settings: FanoutSettings, seed: number): readonly number[] {
  const mode = settings.model === 'forever' ? 'push' : 'once'
  return runEpidemic({ ...settings, crashed: 0, mode }, createRng(seed, 'fanout screen')).informed
}
