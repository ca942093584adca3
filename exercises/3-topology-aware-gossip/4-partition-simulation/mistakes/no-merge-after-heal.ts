import {
  cite,
  findValuesInBody,
  formatTime,
  formatValue,
  getLearnEvents,
  getWrittenValues,
  type Mistake,
  type Run,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { findGroups } from '../checks/reachable-groups.ts'

export const noMergeAfterHeal: Mistake = {
  slug: 'no-merge-after-heal',
  title: 'No anti-entropy after the partition heals',
  cause:
    'The node forwards a value only while it is new, and never retries a send that was blocked. After the partition heals, the two sides never compare state.',
  fix: 'About every 500 ms, have each node exchange its full state with every unblocked peer. To reduce traffic, compare digests first.',
  *evidence(run, finding) {
    if (finding?.reason !== 'cluster-not-converged' && finding?.reason !== 'group-not-converged') return
    if (finding.value === undefined || run.index.serverMessages.length === 0 || mayResend(run)) return
    const [learn] = getLearnEvents(run, finding.value).values()
    const group = findGroups(run).find(({ from, to }) => from < finding.at && finding.at < to)
    // A value that was written while the nodes were connected was lost for some other reason.
    if (learn === undefined || group === undefined || learn.at >= group.from) return
    yield cite(
      [learn],
      `${learn.node} stored ${formatValue(learn.value)} at ${formatTime(learn.at)}, before the blocklists changed at ${formatTime(group.from)}. Nodes only forwarded new values, and never resent an old one or requested state.`,
    )
  },
  isRefutedBy: mayResend,
}

/** Forwarding a new value to every node takes less time than this. */
const freshMs = 1000

/** Whether any request carries an old value, or carries no value and so could be a digest. */
function mayResend(run: Run): boolean {
  const values = getWrittenValues(run, workload)
  return run.index.serverMessages.some(({ event, isReply }) => {
    if (isReply) return false
    const payload = [...findValuesInBody(event.body, values)]
    const storedAt = payload.map((value) => getLearnEvents(run, value).values().next().value?.at ?? 0)
    return payload.length === 0 || Math.min(...storedAt) < event.at - freshMs
  })
}
