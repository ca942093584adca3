import type { GossipSetting, RoundLimit } from './delivery.ts'
import { fillBinomialPmf } from './exact/binomial.ts'
import { countLiveNodes, type GossipParams } from './exact/gossip-params.ts'
import { computeEscapeProbabilities } from './hybrid/escape.ts'
import { computeSingleSenderMiss } from './independent-fanout.ts'

/**
 * A commonly cited approximation of pAll, the probability that every node is informed. Unless `modelsFaults` is set,
 * it ignores message loss and crashes.
 */
export type TextbookEstimate = { name: string; formula: string; pAll: number; modelsFaults?: true }

/**
 * The probability that a single sender misses one given peer in every round. It's often mistaken for the
 * probability that gossip misses any node.
 */
export function computeIndependentMiss({ nodes, fanout }: GossipParams, rounds: RoundLimit): number {
  if (rounds === 'inf') return nodes === 1 || fanout > 0 ? 0 : 1
  return computeSingleSenderMiss({ nodes, rounds }, fanout)
}

/** Evaluates the approximations that apply to the given model. */
export function computeTextbookEstimates(setting: GossipSetting): TextbookEstimate[] {
  const { model, rounds } = setting
  if (countLiveNodes(setting) === 1 || setting.fanout === 0) return []
  if (rounds === 'inf') return [estimateRandomGraph(setting), estimateIsolatedNodes(setting)]
  if (model === 'once') return []
  return [
    ...estimateBinomialChain(setting, rounds),
    estimateLogistic(setting, rounds),
    estimateMeanField(setting, rounds),
  ]
}

/** The binomial chain takes quadratic time per round, so larger clusters skip it. */
const maxChainNodes = 1000

/** The Reed–Frost model. It treats infections as independent, which isn't true when a sender picks distinct peers. */
function estimateBinomialChain(params: GossipParams, rounds: number): TextbookEstimate[] {
  const alive = countLiveNodes(params)
  if (alive > maxChainNodes || rounds > 100) return []
  const { logSingle } = computeEscapeProbabilities(params)
  const pmf = new Float64Array(alive)
  let current = new Float64Array(alive)
  current[alive - 1] = 1
  for (let round = 0; round < rounds; round++) {
    const next = new Float64Array(alive)
    for (const [w, probability] of current.entries()) {
      if (probability < 1e-20) continue
      const pEscape = Math.exp(logSingle * (alive - w))
      fillBinomialPmf(pmf, w, pEscape, 1 - pEscape)
      for (let u = 0; u <= w; u++) next[u] = (next[u] as number) + probability * (pmf[u] as number)
    }
    current = next
  }
  return [
    {
      name: 'binomial chain',
      formula: "w' ~ Binomial(w, q^i)",
      pAll: current[0] as number,
      modelsFaults: true,
    },
  ]
}

/** Logistic growth at a rate of `fanout` per round, interpreted as a probability. */
function estimateLogistic({ nodes, fanout }: GossipParams, rounds: number): TextbookEstimate {
  return {
    name: 'logistic curve',
    formula: '1/(1 + N e^(-KR))',
    pAll: 1 / (1 + nodes * Math.exp(-fanout * rounds)),
  }
}

/** Tracks only the mean, and assumes that the number of missed nodes is Poisson distributed. */
function estimateMeanField(params: GossipParams, rounds: number): TextbookEstimate {
  const alive = countLiveNodes(params)
  const { logSingle } = computeEscapeProbabilities(params)
  let missed = alive - 1
  for (let round = 0; round < rounds; round++) missed *= Math.exp(logSingle * (alive - missed))
  return {
    name: 'mean field',
    formula: "e^(-w), w' = w q^i",
    pAll: Math.exp(-missed),
    modelsFaults: true,
  }
}

/** The Erdős–Rényi connectivity threshold, applied to gossip by Kermarrec, Massoulié and Ganesh (2003). */
function estimateRandomGraph({ nodes, fanout }: GossipParams): TextbookEstimate {
  return {
    name: 'random graph',
    formula: 'e^(-e^-c), K = ln N + c',
    pAll: Math.exp(-Math.exp(Math.log(nodes) - fanout)),
  }
}

/** Assumes that every node sends and that the number of nodes never picked is Poisson distributed. */
function estimateIsolatedNodes({ nodes, fanout }: GossipParams): TextbookEstimate {
  return {
    name: 'isolated nodes',
    formula: 'e^(-N (1 - K/(N-1))^(N-1))',
    pAll: Math.exp(-nodes * (1 - fanout / (nodes - 1)) ** (nodes - 1)),
  }
}
