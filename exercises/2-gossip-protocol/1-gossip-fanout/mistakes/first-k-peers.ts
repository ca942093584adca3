import { formatAllOf, formatList, type Mistake, observed } from '#checks'
import { binomialCoefficient, significanceLevel } from '#statistics'
import { findWaves, getCandidates, getExpectedSize, type Wave } from '../checks/waves.ts'

export const firstKPeers: Mistake = {
  slug: 'first-k-peers',
  title: 'Always the first K peers',
  reasons: ['biased-peers', 'biased-pairs'],
  cause:
    'The node takes the first few peers in its list. All nodes have nearly the same list, so those few peers receive all the gossip.',
  fix: 'Pick new peers for every value. Copy the peer list, then repeatedly remove the peer at index Math.floor(node.random() * copy.length).',
  *evidence(run) {
    let probability = 1
    const waves: Wave[] = []
    for (const wave of findWaves(run).waves) {
      const candidates = getCandidates(run, wave)
      const size = getExpectedSize(run, wave)
      if (wave.sends.length !== size || size >= candidates.length) continue
      const firstPeers = new Set(candidates.slice(0, size))
      if (!wave.sends.every(({ event }) => firstPeers.has(event.dest))) return
      probability /= binomialCoefficient(candidates.length, size)
      waves.push(wave)
    }
    if (probability > significanceLevel) return
    for (const { node, sends } of waves)
      yield observed(
        sends,
        `In ${formatAllOf(waves.length, 'wave')}, the value went to the first eligible peers in the list. For example, ${node} selected ${formatList(sends.map(({ event }) => event.dest))}.`,
      )
  },
}
