import type { InfectionModel } from '../../../../theory/delivery.ts'
import { findMinFanout, listNearbyFanouts } from '../../../../theory/minimum-fanout.ts'
import type { FanoutReport } from '../text/fanout-text.ts'

export type FanoutSettings = Record<'target' | 'nodes' | 'rounds' | 'loss', number> & {
  model: InfectionModel
}

/** `fanout` is the answer, or N - 1 if no fanout is enough. `rows` surround it, and `delivery` describes it. */
export type FanoutResults = Pick<FanoutReport, 'question' | 'answer' | 'rows' | 'delivery'> & {
  fanout: number
}

export function computeResults(settings: FanoutSettings): FanoutResults {
  const question = { ...settings, crashed: 0 }
  const { deliveryAt, ...answer } = findMinFanout(question)
  const fanout = answer.minFanout ?? settings.nodes - 1
  const rows = listNearbyFanouts(fanout, settings.nodes).map((k) => ({ fanout: k, delivery: deliveryAt(k) }))
  return { question, answer, fanout, rows, delivery: deliveryAt(fanout) }
}
