import {
  formatTime,
  formatValue,
  formatVector,
  getVectorEntry,
  type Mistake,
  type VersionedWrite,
} from '#checks'
import { consequencesOfWrongVectors, vectorsIn } from '../checks/wrong-vectors.ts'

export const contextDropped: Mistake = {
  slug: 'context-dropped',
  title: 'The context is not in the vector',
  cause:
    "The new vector holds its own client's entry alone. What the client had read is forgotten, so the write covers none of it, and a conflict can never be settled.",
  fix: "Copy the context and raise the client's entry in the copy: { ...context, [src]: number }.",
  supersedes: consequencesOfWrongVectors,
  /** What other clients' entries a context named is missing from every vector. */
  evidence(run) {
    const built = vectorsIn(run).filter(
      (written) => othersIn(written).length > 0 && written.reportedVc !== undefined,
    )
    const [first] = built
    if (first?.reportedVc === undefined || !built.every(lacksOthers)) return undefined
    const { operation, arrival, value, context, reportedVc } = first
    return `At ${formatTime(arrival.at)} ${operation.client} wrote ${formatValue(value)} at ${operation.node} with the context ${formatVector(context)}, and was answered ${formatVector(reportedVc)}. What the context says of ${othersIn(first).join(' and ')} is not in it; nor was it in any other answer to a write with such a context.`
  },
}

function lacksOthers(written: VersionedWrite): boolean {
  const { context, reportedVc = {} } = written
  return othersIn(written).every(
    (client) => getVectorEntry(reportedVc, client) < getVectorEntry(context, client),
  )
}

/** The clients that a write builds on, but for its own. */
function othersIn({ context, operation }: VersionedWrite): string[] {
  return Object.keys(context).filter(
    (client) => client !== operation.client && getVectorEntry(context, client) > 0,
  )
}
