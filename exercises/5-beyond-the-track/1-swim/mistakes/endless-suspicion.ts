import { beliefsAbout } from '../../../../lib/check/membership.ts'
import { time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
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
    const beliefs = beliefsAbout(run, crash.node).filter(({ at }) => at > crash.at)
    const first = beliefs.find(({ state }) => state === 'suspect')
    if (first === undefined) return undefined
    const next = beliefs.find(({ holder, at }) => holder === first.holder && at > first.at)
    const heldMs = (next?.at ?? run.trace.end.at) - first.at
    if (heldMs < 2 * suspicionMs) return undefined
    return `${first.holder} suspected the crashed ${crash.node} at ${time(first.at)}, and kept it as a suspect for ${time(heldMs)}.`
  },
}
