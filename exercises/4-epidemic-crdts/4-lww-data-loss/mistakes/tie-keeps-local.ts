import { formatTime, getStoreHistory, type Mistake, type Run } from '#checks'
import { convergeWithinMs } from '../bounds.ts'
import { checkConvergence, findFinalReads, losesWholeKeys } from '../checks/convergence.ts'
import { returnsWrite } from '../checks/reads.ts'
import {
  findMessagesWithWrite,
  formatVersion,
  getWrites,
  isLwwMode,
  type VersionedWrite,
} from '../checks/writes.ts'

export const tieKeepsLocal: Mistake = {
  slug: 'tie-keeps-local',
  title: 'No tie-breaker for equal timestamps',
  cause:
    'In lww mode, the node has no tie-breaker. When two timestamps are equal, each node keeps the version that it already has.',
  fix: 'On equal timestamps, let the higher node ID win, so that every node makes the same choice.',
  evidence(run) {
    if (!isLwwMode(run)) return undefined
    const tie = findTies(run).find(([a, b]) => keepsLocalWrite(run, a, b) && keepsLocalWrite(run, b, a))
    if (tie === undefined) return undefined
    const [a, b] = tie
    return `At ${formatTime(a.received.at)}, ${a.node} accepted ${formatVersion(a)} and ${b.node} accepted ${formatVersion(b)} with the same timestamp. Each received the other's version but kept its own.`
  },
  /** Ties don't matter in vv mode, so divergence there points to a different bug. */
  isRefutedBy: (run) =>
    losesWholeKeys(run) || (!isLwwMode(run) && checkConvergence(run, convergeWithinMs).kind === 'fails'),
}

function findTies(run: Run) {
  const writes = getWrites(run)
  return writes.flatMap((a, index) =>
    writes
      .slice(index + 1)
      .filter((b) => a.key === b.key && a.clock === b.clock && a.node !== b.node)
      .map((b) => [a, b] as const),
  )
}

/** Whether the node received `remote`, never stored it, and still returned `local` after the convergence deadline. */
function keepsLocalWrite(run: Run, local: VersionedWrite, remote: VersionedWrite): boolean {
  const { node, key } = local
  const finalRead = findFinalReads(run).find(({ read }) => read.key === key && read.node === node)?.read
  return (
    finalRead?.versions?.length === 1 &&
    returnsWrite(finalRead, local) &&
    !getStoreHistory(run).everStored(node, remote) &&
    findMessagesWithWrite(run, remote, node).some(({ deliveries }) => deliveries.length > 0)
  )
}
