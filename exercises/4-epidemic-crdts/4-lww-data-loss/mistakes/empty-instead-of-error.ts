import { isKeyNotFound, type Mistake } from '#checks'
import { formatRead, getReads } from '../checks/reads.ts'

export const emptyInsteadOfError: Mistake = {
  slug: 'empty-instead-of-error',
  title: 'Empty result for a missing key',
  cause: 'When a client reads an unknown key, the node returns an empty array instead of an error.',
  fix: "If the store doesn't have the key, throw node.error(20, 'key does not exist').",
  evidence(run) {
    const read = getReads(run).find(
      ({ earlierWrites, operation, versions }) =>
        earlierWrites.length === 0 && versions?.length === 0 && !isKeyNotFound(operation),
    )
    return read && `${formatRead(read)} That key was never written.`
  },
}
