import { formatAllOf, formatList, type Mistake } from '#checks'
import { byChance, ways } from '../checks/chance-of-draws.ts'
import { candidatesOf, sizeOf, type Wave, wavesOf } from '../checks/waves.ts'

export const firstKPeers: Mistake = {
  slug: 'first-k-peers',
  title: 'The first peers of the list are told, not random ones',
  cause:
    'The node takes the first few of its list. All nodes have nearly the same list, so all tell the same few, and nobody tells the rest.',
  fix: 'Draw for every value anew: take each peer out of a copy of the list, at Math.floor(node.random() * copy.length).',
  supersedes: ['fixed-targets'],
  /** Every wave went to those that come first in the list of nodes, and dice would not have done that. */
  evidence(run) {
    let chance = 1
    let choices = 0
    let sample: Wave | undefined
    for (const wave of wavesOf(run).waves) {
      const candidates = candidatesOf(run, wave)
      const size = sizeOf(run, wave)
      if (wave.sends.length !== size || size >= candidates.length) continue
      const first = new Set(candidates.slice(0, size))
      if (!wave.sends.every(({ event }) => first.has(event.dest))) return undefined
      chance /= ways(candidates.length, size)
      choices++
      sample ??= wave
    }
    if (chance > byChance || sample === undefined) return undefined
    const dests = sample.sends.map(({ event }) => event.dest)
    return `In ${formatAllOf(choices, 'wave')} of this run the value went to the peers that stand first in the list: ${sample.node} told ${formatList(dests)}, every time that none of these had told it.`
  },
}
