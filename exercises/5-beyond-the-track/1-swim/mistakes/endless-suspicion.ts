import { formatTime, getMemberHistory, type Mistake } from '#checks'
import { suspicionMs } from '../bounds.ts'
import { crashOf } from '../checks/history.ts'

export const endlessSuspicion: Mistake = {
  slug: 'endless-suspicion',
  title: "A suspicion doesn't run out",
  cause:
    "The 10 s don't come to an end. Usually that's because they start again whenever the same suspicion comes up, which is about every second.",
  fix: 'Start one timer of 10 s when a suspicion is newer than the entry you hold, and leave it alone when you hear the same again.',
  /** The node that suspected first kept that very entry for twice the time. */
  evidence(run) {
    const crash = crashOf(run)
    if (crash === undefined) return undefined
    const beliefs = getMemberHistory(run, crash.node).filter(({ at }) => at > crash.at)
    const first = beliefs.find(({ state }) => state === 'suspect')
    if (first === undefined) return undefined
    const next = beliefs.find(({ observer, at }) => observer === first.observer && at > first.at)
    const heldMs = (next?.at ?? run.trace.end.at) - first.at
    if (heldMs < 2 * suspicionMs) return undefined
    return `${first.observer} suspected the crashed ${crash.node} at ${formatTime(first.at)}, and kept it as a suspect for ${formatTime(heldMs)}.`
  },
}
