import { findTreeInfos, type Run, type Violation } from '#checks'

/** The `tree_info` replies that a failure of the tree's shape displays. */
export function findDisplayedReports(run: Run, { steps }: Violation) {
  const infos = findTreeInfos(run)
  return steps.map(
    ({ node }) => run.trace.events[infos.find((info) => info.node === node)?.replyEventId ?? -1],
  )
}
