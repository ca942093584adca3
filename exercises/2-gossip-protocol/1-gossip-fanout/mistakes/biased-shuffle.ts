import { cite, type Mistake } from '#checks'
import { biasedShuffleMistake, detectPositionBias } from '#statistics'
import { countPeerSelections } from '../checks/uniform-peers.ts'
import { findWaves, getCandidates } from '../checks/waves.ts'

export const biasedShuffle: Mistake = {
  ...biasedShuffleMistake,
  reasons: ['biased-peers', 'biased-pairs'],
  /** Every peer gets selected, but some positions in the candidate list are favored. */
  *evidence(run) {
    if (countPeerSelections(run).some(({ counts }) => counts.includes(0))) return
    const positions = run.trace.plan.nodes.length - 2
    const counts = new Array<number>(Math.max(0, positions)).fill(0)
    const relayed = findWaves(run).waves.filter(({ from }) => from !== undefined)
    for (const wave of relayed) {
      const candidates = getCandidates(run, wave)
      for (const { event } of wave.sends) {
        const position = candidates.indexOf(event.dest)
        if (position >= 0) counts[position] = (counts[position] ?? 0) + 1
      }
    }
    const text = detectPositionBias(counts)
    if (text !== undefined) for (const { sends } of relayed) yield cite(sends, text)
  },
}
