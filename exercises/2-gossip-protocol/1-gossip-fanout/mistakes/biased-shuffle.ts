import type { Mistake } from '#checks'
import { biasedShuffleMistake, detectPositionBias } from '#statistics'
import { countPeerSelections } from '../checks/uniform-peers.ts'
import { findWaves, getCandidates } from '../checks/waves.ts'

export const biasedShuffle: Mistake = {
  ...biasedShuffleMistake,
  /** Every peer gets selected, but some positions in the candidate list are favored. */
  evidence(run) {
    if (countPeerSelections(run).some(({ counts }) => counts.includes(0))) return undefined
    const positions = run.trace.plan.nodes.length - 2
    const counts = new Array<number>(Math.max(0, positions)).fill(0)
    for (const wave of findWaves(run).waves) {
      if (wave.from === undefined) continue
      const candidates = getCandidates(run, wave)
      for (const { event } of wave.sends) {
        const position = candidates.indexOf(event.dest)
        if (position >= 0) counts[position] = (counts[position] ?? 0) + 1
      }
    }
    return detectPositionBias(counts)
  },
}
