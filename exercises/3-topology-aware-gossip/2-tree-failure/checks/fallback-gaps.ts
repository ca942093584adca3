import { cite, formatList, formatValue, type Run, runEndTime, type Violation } from '#checks'
import type { EventOf, Value } from '#trace'
import { type AckWait, getTreeTraffic, isTimedOut } from './ack-waits.ts'
import { findSubtree } from './subtree.ts'
import { findValueMessages } from './value-messages.ts'

/** A tree send of the lost value. No node ever sent the value to `skipped`, which are behind that neighbor. */
type Gap = { wait: AckWait; skipped: string[] }

/** After a timeout, the node sent the value directly, but only to `targets`. */
type FallbackGap = Gap & { sends: EventOf<'send'>[]; targets: string[] }

export function findGaps(run: Run, finding?: Violation): Gap[] {
  if (finding?.reason !== 'live-node-missed-value') return []
  const { missing } = finding.actual as { missing: string[] }
  const treeSends = getTreeTraffic(run).waits.filter(({ value }) => value === finding.value)
  const carriers = findValueMessages(run).filter(({ values }) => values.includes(finding.value as Value))
  const addressed = new Set(carriers.map(({ sent }) => sent.event.dest))
  return treeSends.flatMap((wait) => {
    const subtree = findSubtree(run, wait.neighbor, wait.node)
    const skipped = missing.filter((node) => subtree.has(node) && !addressed.has(node))
    return skipped.length === 0 ? [] : [{ wait, skipped }]
  })
}

export function findFallbackGaps(run: Run, finding?: Violation): FallbackGap[] {
  return findGaps(run, finding).flatMap(({ wait, skipped }) => {
    // A node that crashed may not have had time to fall back.
    if (!isTimedOut(wait, runEndTime(run)) || !run.index.liveNodes.has(wait.node)) return []
    // Replying to a restarted node's catch-up request isn't a fallback.
    const sends = getTreeTraffic(run).direct.flatMap(({ keys, sent: { event, isReply } }) =>
      !isReply && event.src === wait.node && keys.includes(wait.key) ? event : [],
    )
    return [{ wait, skipped, sends, targets: [...new Set(sends.map(({ dest }) => dest))] }]
  })
}

export function describeGap({ wait: { node, neighbor, value, send }, sends, targets, skipped }: FallbackGap) {
  const fallback =
    targets.length === 0 ? 'never sent it directly' : `sent it directly only to ${formatList(targets)}`
  return cite(
    [send, ...sends],
    `${neighbor} didn't ack ${formatValue(value)} in time, and ${node} ${fallback}. No node sent it to ${formatList(skipped)}, behind ${neighbor}.`,
  )
}
