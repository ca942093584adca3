import { findTreeInfos, type Run, type Violation } from '#checks'

/** The `tree_info` replies shown in the report when the tree has the wrong shape. */
export function findDisplayedReports(run: Run, { steps }: Violation) {
  const infos = findTreeInfos(run)
  return steps.map(
    ({ node }) => run.trace.events[infos.find((info) => info.node === node)?.replyEventId ?? -1],
  )
}
