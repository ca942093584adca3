import { formatTime, getMemberHistory, type Mistake } from '#checks'
import { suspicionMs } from '../bounds.ts'
import { findCrash } from '../checks/history.ts'

export const endlessSuspicion: Mistake = {
  slug: 'endless-suspicion',
  title: 'Suspicion never times out',
  cause:
    'The 10 s suspicion timer never fires. Usually the node restarts the timer for every copy of the suspicion, and copies arrive about once a second.',
  fix: "Start the 10 s timer when an incoming suspicion is newer than your table entry. Don't restart it for a repeat of that suspicion.",
  evidence(run) {
    const crash = findCrash(run)
    if (crash === undefined) return undefined
    const history = getMemberHistory(run, crash.node).filter(({ at }) => at > crash.at)
    const first = history.find(({ state }) => state === 'suspect')
    if (first === undefined) return undefined
    const next = history.find(({ observer, at }) => observer === first.observer && at > first.at)
    const suspectedMs = (next?.at ?? run.trace.end.at) - first.at
    if (suspectedMs < 2 * suspicionMs) return undefined
    return `${first.observer} suspected the crashed ${crash.node} at ${formatTime(first.at)}, and kept it as a suspect for ${formatTime(suspectedMs)}.`
  },
}
