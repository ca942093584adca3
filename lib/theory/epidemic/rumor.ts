/** Rumor mongering (Demers et al., 1987): an informed node spreads the rumor until it loses interest. */
export type RumorConfig = {
  nodes: number
  /** push: interested nodes contact a peer. pull: all nodes contact a peer, and interested peers reply. */
  direction: 'push' | 'pull'
  /** Which contacts reduce interest. feedback: only those with already informed peers. blind: all. */
  feedbackMode: 'feedback' | 'blind'
  /** counter: stop after `k` consecutive such contacts. coin: stop with probability 1/k after each. */
  stopRule: 'counter' | 'coin'
  k: number
}

export type RumorResult = {
  /** The fraction of nodes never informed. */
  residue: number
  /** Messages carrying the rumor, per node. */
  traffic: number
  /** The cycle in which the last node was informed. */
  maxDelay: number
  /** The mean cycle in which nodes were informed, excluding the source. */
  meanDelay: number
  /** The number of informed nodes after each cycle. */
  informed: number[]
  /** The number of nodes still spreading the rumor after each cycle. */
  spreading: number[]
}
