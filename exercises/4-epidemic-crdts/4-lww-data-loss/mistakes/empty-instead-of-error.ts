import { cite, type Mistake } from '#checks'
import { formatRead } from '../checks/reads.ts'
import { findFailingRead } from './failure.ts'

export const emptyInsteadOfError: Mistake = {
  slug: 'empty-instead-of-error',
  title: 'Empty result for a missing key',
  cause: 'When a client reads an unknown key, the node returns an empty array instead of an error.',
  fix: "If the store doesn't have the key, throw node.error(20, 'key does not exist').",
  *evidence(run, finding) {
    const read = findFailingRead(run, finding, 'unwritten-key-found')
    if (read?.earlierWrites.length === 0 && read.versions?.length === 0)
      yield cite([read.operation], `${formatRead(read)} That key was never written.`)
  },
}
