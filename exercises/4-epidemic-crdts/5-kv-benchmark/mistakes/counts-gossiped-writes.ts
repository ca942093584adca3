import { formatNumber, formatTime, type Mistake, pluralize, type Run } from '#checks'
import { findStoreWrites, type StoreRequestTypes } from '#trace'
import { report, requests } from '../bounds.ts'
import { type CostReport, costReports } from '../checks/cost-reports.ts'

export const countsGossipedWrites: Mistake = {
  slug: 'counts-gossiped-writes',
  title: 'Writes that came from other nodes count as own',
  cause:
    'total_writes goes up also when a write comes by gossip. Added up over the cluster each write is then counted once for every replica, or more often, and the cost of a write looks so much smaller.',
  fix: 'Count in the handler of a client’s bench_write alone, and let nodes tell each other by a message of another type.',
  /**
   * A node's `total_writes` grew though no client wrote there, while writes of others came to be held there; and in no
   * report was it less than the trace says.
   */
  evidence(run) {
    const reports = costReports(run, report, requests)
    const isLess = ({ said, counted }: CostReport) => Number(said.total_writes) < counted.least.total_writes
    const isKeys = ({ said, counted }: CostReport) => said.total_writes === counted.least.keys_stored
    if (reports.some(isLess) || reports.every(isKeys)) return undefined
    for (const [index, later] of reports.entries()) {
      const { node, asked, said, counted } = later
      const before = reports.slice(0, index).findLast((one) => one.node === node)
      const [from, told] = [before?.answered.id ?? 0, Number(before?.said.total_writes ?? 0)]
      const grown = Number(said.total_writes) - told
      const taken = counted.most.total_writes - (before?.counted.least.total_writes ?? 0)
      const learned = learnedBetween(run, requests, node, from, asked.id)
      if (taken !== 0 || learned === 0 || grown < learned) continue
      const since =
        before === undefined
          ? `By ${formatTime(asked.at)}`
          : `From ${formatTime(before.asked.at)} to ${formatTime(asked.at)}`
      return `${since} no client wrote at ${node}, and ${pluralize(learned, 'write')} of other nodes’ clients came to be held there. Its total_writes went from ${formatNumber(told)} to ${formatNumber(told + grown)}.`
    }
    return undefined
  },
}

/** Writes that clients made at other nodes, and that the node came to hold in this time. */
function learnedBetween(
  run: Run,
  requests: StoreRequestTypes,
  node: string,
  from: number,
  to: number,
): number {
  const others = new Set(
    findStoreWrites(run.index, requests)
      .filter((write) => write.node !== node)
      .map(({ text }) => text),
  )
  return run.trace.events.filter(
    (event) =>
      event.kind === 'learn' &&
      event.node === node &&
      event.id > from &&
      event.id < to &&
      others.has(String(event.value)),
  ).length
}
