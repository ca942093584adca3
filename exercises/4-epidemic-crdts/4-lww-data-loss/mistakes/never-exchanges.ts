import { formatTime, type Mistake } from '#checks'
import { findFinalReads } from '../checks/convergence.ts'
import { formatWrite } from '../checks/writes.ts'

export const noReplication: Mistake = {
  slug: 'never-exchanges',
  title: 'No replication',
  cause: 'The node stores writes from clients but never sends those writes to its peers.',
  fix: 'Periodically send the store to a peer (node.every), and merge incoming versions.',
  evidence(run) {
    const { nodes } = run.trace.plan
    if (nodes.length === 1 || run.index.serverMessages.length > 0) return undefined
    for (const { read, expected } of findFinalReads(run, 0)) {
      const remoteWrite = expected.find(({ node }) => node !== read.node)
      if (remoteWrite !== undefined)
        return `${formatWrite(remoteWrite)} The ${nodes.length} nodes exchanged no messages before the run ended at ${formatTime(run.trace.end.at)}.`
    }
    return undefined
  },
}
