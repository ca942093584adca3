import type { Mistake } from '#checks'
import { formatRead, getReads } from '../checks/reads.ts'
import { isLwwMode } from '../checks/writes.ts'

export const conflictAlwaysFalse: Mistake = {
  slug: 'conflict-always-false',
  title: 'Conflicts are never reported',
  cause: 'The node wrongly reports "conflict" as false when the key has siblings.',
  fix: 'In vv mode, reply with conflict: values.length > 1.',
  evidence(run) {
    const reads = getReads(run).filter(({ versions = [] }) => versions.length > 1)
    const [first] = reads
    if (isLwwMode(run) || first === undefined || reads.length < 2) return undefined
    if (reads.some(({ conflict }) => conflict !== false)) return undefined
    return `${formatRead(first)} None of the ${reads.length} replies with siblings reported a conflict.`
  },
}
