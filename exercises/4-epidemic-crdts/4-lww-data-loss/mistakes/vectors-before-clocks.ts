import { cite, dominates, type Evidence, formatTime, type Mistake, type Run } from '#checks'
import { findFinalReads } from '../checks/convergence.ts'
import { formatRead, returnsWrite } from '../checks/reads.ts'
import { formatVersion, isLwwMode, type VersionedWrite } from '../checks/writes.ts'

export const vectorsOverrideTimestamps: Mistake = {
  slug: 'vectors-before-clocks',
  title: 'Vectors override timestamps in lww mode',
  cause:
    'The node still compares vectors in lww mode, so a version with an earlier timestamp can wrongly win.',
  fix: 'In lww mode, ignore the version vectors. Compare timestamps, and break ties by node ID.',
  /** The latest timestamp wins among concurrent versions, but loses to a version that dominates it. */
  *evidence(run) {
    if (!isLwwMode(run)) return
    let usesTimestamps = false
    const observations: Evidence[] = []
    for (const { read, expected } of findFinalReads(run)) {
      const [latest] = expected
      const kept = read.earlierWrites.find((write) => returnsWrite(read, write))
      if (read.versions?.length !== 1 || kept === undefined || latest === undefined) return
      if (kept === latest) {
        usesTimestamps ||= read.earlierWrites.some(({ vc }) => !dominates(latest.vc, vc))
        continue
      }
      if (!dominates(kept.vc, latest.vc) || kept.clock === latest.clock || wasDiscarded(run, kept)) return
      observations.push(
        cite(
          [read.operation],
          `${formatRead(read)} That version dominates ${formatVersion(latest)}, but its timestamp is earlier: ${formatTime(kept.clock)} on ${kept.node} versus ${formatTime(latest.clock)} on ${latest.node}.`,
        ),
      )
    }
    if (usesTimestamps) yield* observations
  },
}

function wasDiscarded({ trace }: Run, { entryId }: VersionedWrite): boolean {
  return trace.events.some((event) => event.kind === 'forget' && event.value === entryId)
}
