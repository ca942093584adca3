import { cite, getVectorEntry, type Mistake } from '#checks'
import { getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite } from '../checks/writes.ts'
import { findWrongVector } from './failure.ts'

export const contextDropped: Mistake = {
  slug: 'context-dropped',
  title: 'Vector omits the context',
  cause:
    "The new vector contains only the writing client's entry. It doesn't dominate the versions that the client read, so conflicts can never be resolved.",
  fix: "Copy the context and update the client's entry: { ...context, [src]: counter }.",
  *evidence(run, finding) {
    const write = findWrongVector(run, finding)
    if (write === undefined) return
    const hasOnlyOwnEntries = getVvModeWrites(run).every(
      ({ operation: { client }, vc, reportedVc = {} }) =>
        Object.keys(reportedVc).length === 1 && reportedVc[client] === getVectorEntry(vc, client),
    )
    if (hasOnlyOwnEntries)
      yield cite(
        [write.operation],
        `${formatWrite(write)} No vector in this run had an entry for another client.`,
      )
  },
}
