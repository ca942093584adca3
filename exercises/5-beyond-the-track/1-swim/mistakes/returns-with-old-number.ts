import { formatTime, type Mistake } from '#checks'
import { listsTheReturned } from '../checks/deadlines.ts'
import { crashOf, denialOf } from '../checks/history.ts'

export const returnsWithOldNumber: Mistake = {
  slug: 'returns-with-old-number',
  title: 'A node that returns never denies being dropped',
  cause:
    'It starts again at 0, which loses against "dropped". Either nobody tells it that it was dropped, or it ignores that.',
  fix: 'Answer pings from dropped nodes too, and always include your entry for the receiver. Deny "dropped" just as you deny "suspect".',
  evidence(run) {
    const crash = crashOf(run)
    if (crash?.restartAt === undefined || run.trace.end.kind !== 'finished') return undefined
    if (listsTheReturned(run).kind !== 'fails' || denialOf(run, crash.node, 0) !== undefined) return undefined
    return `${crash.node} came back at ${formatTime(crash.restartAt)}. At ${formatTime(run.trace.end.at)} it was still dropped, and still had incarnation 0.`
  },
}
