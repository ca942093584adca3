import { cite, type Mistake } from '#checks'
import { formatWrite } from '../checks/writes.ts'
import { findFailingWrite } from './failure.ts'

export const noReplication: Mistake = {
  slug: 'never-exchanges',
  title: 'No replication',
  cause: 'The node stores writes from clients but never sends those writes to its peers.',
  fix: 'Periodically send the store to a peer (node.every), and merge incoming versions.',
  *evidence(run, finding) {
    const write = findFailingWrite(run, finding)
    if (write !== undefined && finding?.reason === 'missing-version' && run.index.serverMessages.length === 0)
      yield cite([write.operation], `${formatWrite(write)} The nodes exchanged no messages in this run.`)
  },
  isRefutedBy: (run) => run.index.serverMessages.length > 0,
}
