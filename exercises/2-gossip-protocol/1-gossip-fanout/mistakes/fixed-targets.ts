import { formatList, type Mistake, pluralize } from '#checks'
import { byChance, ways } from '../checks/chance-of-draws.ts'
import { sizeOf, type Wave, wavesOf } from '../checks/waves.ts'

export const fixedTargets: Mistake = {
  slug: 'fixed-targets',
  title: 'The peers are drawn once and kept',
  cause:
    'The node draws its peers at the start, or when it is configured, and keeps to them. Who is in nobody’s choice hears nothing, whatever is broadcast.',
  fix: 'Draw inside the function that forwards, for every value anew.',
  /**
   * Every node that had values from clients, and a choice, sent all of these to the same peers, from the first to the
   * last. What it had from others it sent to the same, but for the one it had it from.
   */
  evidence(run) {
    const { nodes } = run.trace.plan
    const byNode = new Map<string, Wave[]>(nodes.map((node) => [node, []]))
    for (const wave of wavesOf(run).waves) byNode.get(wave.node)?.push(wave)
    const kept: Kept[] = []
    for (const [node, waves] of byNode) {
      const [first, ...later] = waves.filter(({ from }) => from === undefined)
      if (first === undefined || later.length === 0) continue
      const size = sizeOf(run, first)
      if (size >= nodes.length - 1) continue
      const targets = new Set(first.sends.map(({ event }) => event.dest))
      if (targets.size !== size || !waves.every((wave) => keepsTo(targets, wave))) return undefined
      const chance = ways(nodes.length - 1, size) ** -later.length
      kept.push({ node, targets, times: later.length + 1, chance })
    }
    const [most] = kept.toSorted((a, b) => a.chance - b.chance)
    // Any node may be the one.
    if (most === undefined || nodes.length * most.chance > byChance) return undefined
    const { node, targets, times } = most
    const others = nodes.filter((other) => other !== node && !targets.has(other))
    return `${node} had ${pluralize(times, 'value')} from clients and sent every one of them to ${formatList([...targets])}; to ${formatList(others)} it sent none of them.`
  },
}

type Kept = { node: string; targets: Set<string>; times: number; chance: number }

function keepsTo(targets: Set<string>, { from, sends }: Wave): boolean {
  const dests = new Set(sends.map(({ event }) => event.dest))
  if (from !== undefined) return [...targets].every((target) => target === from || dests.has(target))
  return sends.length === targets.size && sends.every(({ event }) => targets.has(event.dest))
}
