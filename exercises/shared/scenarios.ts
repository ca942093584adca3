import { type CoverageGoal, replicaLossRate } from '#scenarios'

export const messageLossGoal: CoverageGoal = {
  name: 'a message between nodes is lost',
  isMet: (run) => run.events('drop').some(({ reason }) => reason === 'loss'),
}

export const divergenceGoal: CoverageGoal = {
  name: 'when the partition heals, two nodes each have a value that the other lacks',
  isMet(run) {
    const healedAt = run.healedAt ?? 0
    const missingNodesPerValue = [...run.index.replicaState.values()].map(({ learned }) =>
      run.nodes.filter((node) => (learned.get(node)?.at ?? healedAt) >= healedAt).join(' '),
    )
    return new Set(missingNodesPerValue.filter((nodes) => nodes !== '')).size > 1
  },
}

export const lossyNetwork = { loss: replicaLossRate, duplicate: 0.1, reorder: 0.2, reorderMs: 200 }
