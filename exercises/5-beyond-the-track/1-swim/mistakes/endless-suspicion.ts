import { formatTime, getMemberHistory, type Mistake } from '#checks'
import { suspicionMs } from '../bounds.ts'
import { findCrash } from '../checks/history.ts'

export const endlessSuspicion: Mistake = {
  slug: 'endless-suspicion',
  title: 'Suspicion never times out',
  cause:
    'The 10 s timeout never fires, usually because it restarts whenever the same suspicion arrives, about once a second.',
  fix: 'Start the 10 s timer only when a suspicion is newer than your entry. Ignore repeats.',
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
