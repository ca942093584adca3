import { formatTime, formatValue, type Run, runEndTime } from '#checks'
import { type AckWait, getTreeTraffic, isTimedOut } from './ack-waits.ts'
import { findSubtree } from './subtree.ts'
import { usesAntiEntropy } from './value-messages.ts'

/** An incomplete fallback: after a timeout, the node sent directly to `targets`, and no node sent to `skipped`. */
export type FallbackGap = { wait: AckWait; targets: string[]; skipped: string[] }

export function findFallbackGaps(run: Run): FallbackGap[] {
  if (usesAntiEntropy(run)) return []
  const { waits, direct } = getTreeTraffic(run)
  return waits.flatMap((wait): FallbackGap[] => {
    if (!isTimedOut(wait, runEndTime(run))) return []
    // Replying to a restarted node's catch-up request isn't a fallback.
    const targets = direct
      .filter(
        ({ keys, sent: { event, isReply } }) =>
          !isReply && event.src === wait.node && keys.includes(wait.key),
      )
      .map(({ sent: { event } }) => event.dest)
    const subtree = [...findSubtree(run, wait.neighbor, wait.node)].filter((node) => node !== wait.neighbor)
    const skipped = subtree.filter(
      (node) =>
        run.index.liveNodes.has(node) &&
        run.index.replicaState.get(wait.key)?.holders.has(node) !== true &&
        !waits.some(({ key, neighbor }) => key === wait.key && neighbor === node) &&
        !direct.some(({ keys, sent: { event } }) => keys.includes(wait.key) && event.dest === node),
    )
    return skipped.length === 0 ? [] : [{ wait, targets: [...new Set(targets)], skipped }]
  })
}

export function describeTimeout({ node, neighbor, value, send }: AckWait): string {
  return `${node} sent ${formatValue(value)} to ${neighbor} at ${formatTime(send.at)}, and the ack timed out.`
}
