import { areVectorsEqual, type Run, type VersionVector, type Violation } from '#checks'
import { findDeviation, findTransitions, isDeviation, type Transition } from '../checks/model.ts'
import { getReads, type VersionedRead } from '../checks/reads.ts'
import { getVvModeWrites } from '../checks/vectors.ts'
import { getWrites, isLwwMode, type VersionedWrite } from '../checks/writes.ts'

/** The read that the failure shows, if the failure has one of these reasons. */
export function findFailingRead(
  run: Run,
  finding: Violation | undefined,
  ...reasons: string[]
): VersionedRead | undefined {
  if (finding === undefined || !reasons.includes(finding.reason)) return undefined
  return getReads(run).find(({ operation }) =>
    finding.steps.some(({ eventId }) => eventId === operation.sent.reply?.event.id),
  )
}

export function findFailingWrite(run: Run, finding?: Violation): VersionedWrite | undefined {
  return getWrites(run).findLast(
    ({ entryId, received }) => entryId === finding?.value && received.at <= finding.at,
  )
}

/** The first write to the failing key that got a wrong vector, unless a replica already differed from the model. */
export function findWrongVector(
  run: Run,
  finding?: Violation,
): (VersionedWrite & { reportedVc: VersionVector }) | undefined {
  const key = findFailingWrite(run, finding)?.key
  const write = getVvModeWrites(run).find((other) => other.key === key && hasWrongVector(other))
  if (write?.reportedVc === undefined || write.received.at > (finding?.at ?? 0)) return undefined
  const isConsequence = findTransitions(run, write.key).some(
    (transition) => transition.trigger.id < write.received.id && isDeviation(transition),
  )
  return isConsequence ? undefined : { ...write, reportedVc: write.reportedVc }
}

/** The transition in which the failing write was lost or wrongly kept. A wrong vector would explain it better. */
export function findFailingTransition(run: Run, finding?: Violation): Transition | undefined {
  const write = findFailingWrite(run, finding)
  const node = finding?.steps.find(({ isCause }) => isCause)?.node
  if (finding === undefined || write === undefined || node === undefined) return undefined
  return findWrongVector(run, finding) ? undefined : findDeviation(run, write, node, finding.at)
}

/** All transitions in vv mode that should have left siblings. */
export function findConflicts(run: Run): Transition[] {
  const keys = isLwwMode(run) ? [] : new Set(getWrites(run).map(({ key }) => key))
  return [...keys].flatMap((key) => findTransitions(run, key)).filter(({ expected }) => expected.length > 1)
}

function hasWrongVector({ vc, reportedVc }: VersionedWrite): boolean {
  return reportedVc !== undefined && !areVectorsEqual(vc, reportedVc)
}
