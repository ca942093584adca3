import { formatList, getVectorEntry, type Mistake } from '#checks'
import { consequencesOfWrongVectors, getVvModeWrites } from '../checks/vectors.ts'
import { formatWrite, type VersionedWrite } from '../checks/writes.ts'

export const contextDropped: Mistake = {
  slug: 'context-dropped',
  title: 'Vector omits the context',
  cause:
    "The new vector contains only the writing client's entry. It doesn't dominate the versions that the client read, so conflicts can never be resolved.",
  fix: "Copy the context and update the client's entry: { ...context, [src]: counter }.",
  supersedes: consequencesOfWrongVectors,
  evidence(run) {
    const writes = getVvModeWrites(run).filter(
      (write) => findOtherClients(write).length > 0 && write.reportedVc !== undefined,
    )
    const [first] = writes
    if (first?.reportedVc === undefined || !writes.every(omitsContext)) return undefined
    return `${formatWrite(first)} The vector omits the context for ${formatList(findOtherClients(first))}. No other write kept its context either.`
  },
}

function omitsContext(write: VersionedWrite): boolean {
  const { context, reportedVc = {} } = write
  return findOtherClients(write).every(
    (client) => getVectorEntry(reportedVc, client) < getVectorEntry(context, client),
  )
}

/** The clients in the write's context, apart from the writer. */
function findOtherClients({ context, operation }: VersionedWrite): string[] {
  return Object.keys(context).filter(
    (client) => client !== operation.client && getVectorEntry(context, client) > 0,
  )
}
