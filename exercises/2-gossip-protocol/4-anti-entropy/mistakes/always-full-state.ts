import { formatNumber, formatOccurrences, formatTime, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { clashesIn, digestsOf } from '../checks/digests.ts'
import { needlessState } from '../checks/traffic-in-sync.ts'

export const alwaysFullState: Mistake = {
  slug: 'always-full-state',
  title: 'Everything is sent every time',
  cause:
    'An exchange begins with all the values, before anybody has compared digests. Nodes that hold the same go on sending each other all of it.',
  fix: 'Begin with the digest alone: remote_messages may be null. Send values only when the answer says that the digests differ.',
  /**
   * Nodes that had long held the same went on sending each other most of it, and did so of their own accord. What a node
   * sends in answer, or where digests of equal sets differ, is another story.
   */
  evidence(run) {
    const needless = needlessState(run, workload).filter(({ unasked, of }) => unasked * 2 > of)
    const [one] = needless
    if (one === undefined || needless.length < leastTimes) return undefined
    if (clashesIn(digestsOf(run)).some(({ kind }) => kind === 'same-set')) return undefined
    const { node, unasked, of, first } = one
    return `${formatOccurrences(needless.length)} a node named most of the values within a second while all held the same, in messages that its timer sent. At ${formatTime(first.at)}, say, ${node} began to send ${first.dest} ${formatNumber(unasked)} of ${formatNumber(of)}.`
  },
}

/** Once or twice may be a late answer to a difference. */
const leastTimes = 5
