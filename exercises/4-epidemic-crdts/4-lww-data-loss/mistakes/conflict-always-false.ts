import { cite, type Mistake } from '#checks'
import { formatRead, getReads } from '../checks/reads.ts'
import { findFailingRead } from './failure.ts'

export const conflictAlwaysFalse: Mistake = {
  slug: 'conflict-always-false',
  title: 'Conflicts are never reported',
  cause: 'The node wrongly reports "conflict" as false when the key has siblings.',
  fix: 'In vv mode, reply with conflict: values.length > 1.',
  *evidence(run, finding) {
    const read = findFailingRead(run, finding, 'wrong-conflict-flag')
    const reads = getReads(run).filter(({ versions = [] }) => versions.length > 1)
    if (read !== undefined && reads.includes(read) && reads.every(({ conflict }) => conflict === false))
      yield cite([read.operation], `${formatRead(read)} No reply with siblings reported a conflict.`)
  },
}
