import { checkReplies, type Finding, Run } from '#checks'
import { replySchemas } from '../scenarios/requests.ts'
import { getBlocklists } from './blocklist-history.ts'

/** Requires a reply to each request that arrives while its node is blocking a peer. */
export function checkRepliesWhileBlocking(run: Run): Finding {
  const blocklists = getBlocklists(run)
  const operations = run.index.operations.filter(
    ({ node, sent }) => blocklists.at(node, sent.deliveries[0]?.id ?? 0).definitely.size > 0,
  )
  return checkReplies(new Run(run.trace, { ...run.index, operations }), replySchemas)
}
