import type { Mistake } from '#checks'
import { biasedShuffleMistake, detectPositionBias } from '#statistics'
import { drawsOf } from '../checks/wave-draws.ts'
import { candidatesOf, wavesOf } from '../checks/waves.ts'

export const biasedShuffle: Mistake = {
  ...biasedShuffleMistake,
  /** Some places are favoured among the peers that are left to tell, though every node tells every peer now and then. */
  evidence(run) {
    if (drawsOf(run).some(({ times }) => times.includes(0))) return undefined
    const places = run.trace.plan.nodes.length - 2
    const times = new Array<number>(Math.max(0, places)).fill(0)
    for (const wave of wavesOf(run).waves) {
      if (wave.from === undefined) continue
      const candidates = candidatesOf(run, wave)
      for (const { event } of wave.sends) {
        const place = candidates.indexOf(event.dest)
        if (place >= 0) times[place] = (times[place] ?? 0) + 1
      }
    }
    return detectPositionBias(times)
  },
}
