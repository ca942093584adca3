import type { GossipSetting } from '../../theory/delivery.ts'
import { computeReachWithSampling } from '../../theory/exact/peer-sampling.ts'
import { computeTextbookEstimates, type TextbookEstimate } from '../../theory/textbook.ts'

/** P(all) by each textbook approximation, and under each peer sampling strategy. Either may not apply. */
export type FormulaComparison = {
  estimates: TextbookEstimate[]
  strategies: { name: string; pAll: number }[]
}

/** Larger clusters are slow to compute, and the sampling strategies barely differ there. */
const maxSamplingNodes = 200

const strategies = [
  { name: 'distinct peers (used above)', sampling: { distinct: true, includesSelf: false } },
  { name: 'with replacement', sampling: { distinct: false, includesSelf: false } },
  { name: 'including self', sampling: { distinct: true, includesSelf: true } },
  { name: 'both', sampling: { distinct: false, includesSelf: true } },
]

export function compareFormulas(setting: GossipSetting): FormulaComparison {
  const { model, rounds, nodes, fanout } = setting
  const estimates = computeTextbookEstimates(setting)
  if (model === 'once' || rounds === 'inf' || nodes > maxSamplingNodes || fanout < 2)
    return { estimates, strategies: [] }
  return {
    estimates,
    strategies: strategies.map(({ name, sampling }) => ({
      name,
      pAll: computeReachWithSampling(setting, rounds, sampling),
    })),
  }
}
