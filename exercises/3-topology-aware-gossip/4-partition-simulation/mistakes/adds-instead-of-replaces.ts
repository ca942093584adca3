import { cite, formatList, type Mistake } from '#checks'
import { findWrongLists } from '../checks/block-status.ts'

export const blocklistsAccumulate: Mistake = {
  slug: 'adds-instead-of-replaces',
  title: 'Blocklists accumulate',
  cause:
    'The node extends its blocklist instead of replacing it, so peers stay blocked until a "heal" request arrives.',
  fix: 'Replace the blocklist on every "partition" request: blocked = new Set(body.blocked).',
  *evidence(run, finding) {
    if (finding?.reason !== 'wrong-blocked-list') return
    const unions = findWrongLists(run).flatMap((status) => {
      const sinceHeal = status.commands.slice(
        status.commands.findLastIndex(({ kind }) => kind === 'heal') + 1,
      )
      const union = [...new Set(sinceHeal.flatMap(({ blocklist }) => blocklist))].sort()
      return String(union) === String(status.reported) ? { ...status, sinceHeal } : []
    })
    // A union that equals one of its lists could also mean that the node ignored the other requests.
    const hasMerged = unions.some(({ sinceHeal, reported }) =>
      sinceHeal.every(({ blocklist }) => blocklist.length < reported.length),
    )
    for (const { node, operation, sinceHeal, reported } of hasMerged ? unions : [])
      yield cite(
        [...sinceHeal.map((command) => command.operation), operation],
        `${node} reported ${formatList(reported)}, which is the union of its last ${sinceHeal.length} blocklists.`,
      )
  },
}
