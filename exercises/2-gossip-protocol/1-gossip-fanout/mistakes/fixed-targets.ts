import { cite, type Evidence, formatList, type Mistake, pluralize } from '#checks'
import { binomialCoefficient, significanceLevel } from '#statistics'
import { findWaves, getExpectedSize, type Wave } from '../checks/waves.ts'

export const fixedTargets: Mistake = {
  slug: 'fixed-targets',
  title: 'Fixed gossip targets',
  reasons: ['biased-peers', 'biased-pairs'],
  cause:
    'The node takes the first few peers in its list, or samples them once and reuses them. A node that no peer selected never receives gossip.',
  fix: 'Choose a new random set of peers for each value that you forward.',
  /** Each node sent all client values to the same peers, and relayed gossip to those peers too, except the source. */
  *evidence(run) {
    const { nodes } = run.trace.plan
    const byNode = new Map<string, Wave[]>(nodes.map((node) => [node, []]))
    for (const wave of findWaves(run).waves) byNode.get(wave.node)?.push(wave)
    const selections: Evidence[] = []
    for (const [node, waves] of byNode) {
      const [first, ...later] = waves.filter(({ from }) => from === undefined)
      if (first === undefined || later.length === 0) continue
      const size = getExpectedSize(run, first)
      if (size >= nodes.length - 1) continue
      const targets = new Set(first.sends.map(({ event }) => event.dest))
      if (targets.size !== size || !waves.every((wave) => usesTargets(targets, wave))) return
      const probability = binomialCoefficient(nodes.length - 1, size) ** -later.length
      // Bonferroni correction: any of the nodes could have produced an unlikely result.
      if (nodes.length * probability > significanceLevel) continue
      const text = `${node} received ${pluralize(later.length + 1, 'value')} from clients and sent them all to ${formatList([...targets])}.`
      selections.push(cite(first.sends, text))
    }
    yield* selections
  },
}

function usesTargets(targets: Set<string>, { from, sends }: Wave): boolean {
  const dests = new Set(sends.map(({ event }) => event.dest))
  if (from !== undefined) return [...targets].every((target) => target === from || dests.has(target))
  return sends.length === targets.size && sends.every(({ event }) => targets.has(event.dest))
}
