import { dominates, formatTime, getConflictMode, type Mistake, type Run, type VersionedWrite } from '#checks'
import { containsValue, isClient, type SentMessage } from '#trace'
import { type Dropped, droppedIn } from '../checks/dropped-versions.ts'
import { ignoresKeys } from '../checks/ignored-keys.ts'
import { settledReadings } from '../checks/settled-reads.ts'
import { unshownWrites } from '../checks/shown-writes.ts'
import { versionsText, versionText } from '../checks/version-words.ts'

export const dropsConcurrentOnExchange: Mistake = {
  slug: 'drops-concurrent-on-exchange',
  title: 'An exchange drops siblings',
  cause:
    "When two nodes put their versions together, one side's are given up, or turned away, though none covers them.",
  fix: 'Keep the maximal versions of both: all but those that another one covers. It is the same function as for a write.',
  /** In an exchange a version was given up, or not taken, though it was in no way covered. */
  evidence(run) {
    if (getConflictMode(run) === 'lww' || losesByWrites(run)) return undefined
    return givenUp(run, droppedIn(run)) ?? notTaken(run)
  },
  isRefutedBy: (run) => losesByWrites(run) || ignoresKeys(run),
}

/** Who loses versions when a client writes as well errs in more than in exchanges. */
function losesByWrites(run: Run): boolean {
  if (getConflictMode(run) === 'lww') return false
  const isByClient = ({ event }: Dropped) => isClient(bringerOf(run, event) ?? '')
  return droppedIn(run).some(isByClient) || unshownWrites(run).length > 0
}

/** Whose message made a node drop a version; undefined if none did. */
function bringerOf({ trace }: Run, { cause }: Dropped['event']): string | undefined {
  const trigger = trace.events[cause ?? -1]
  return trigger?.kind === 'deliver' ? trigger.src : undefined
}

/** A node dropped what it had when a message of another came. */
function givenUp(run: Run, dropped: Dropped[]): string | undefined {
  for (const { event, written, left } of dropped) {
    const src = bringerOf(run, event)
    if (src === undefined) continue
    return `At ${formatTime(event.at)} a message from ${src} reached ${event.node}, which then showed ${versionsText(left)} of ${JSON.stringify(written.key)}, and ${versionText(written)} no longer. Nothing that it showed covers that.`
  }
  return undefined
}

/** A node that had a sibling of its own got a version in a message, with its vector, and never showed it. */
function notTaken(run: Run): string | undefined {
  for (const { reading, expected } of settledReadings(run, 0)) {
    const { node, arrival, shown = [] } = reading
    // Who tells a conflict knows of more than it shows.
    if (shown.length === 0 || (shown.length === 1 && reading.operation.reply?.body.conflict === true))
      continue
    for (const written of expected) {
      if (shown.some(({ vc }) => dominates(vc, written.vc))) continue
      // A version that covers all that is shown is no sibling of it.
      if (shown.every(({ vc }) => dominates(written.vc, vc))) continue
      const brought = run.index.serverMessages.find(
        (sent) => sent.event.dest === node && brings(sent, written, arrival.id),
      )
      if (
        brought === undefined ||
        run.index.replicaState.get(JSON.stringify(written.label))?.learned.has(node)
      )
        continue
      const [delivery] = brought.deliveries
      return `${versionText(written)} of ${JSON.stringify(written.key)} was in a message from ${brought.event.src} that reached ${node} at ${formatTime(delivery?.at ?? 0)}. ${node} never showed it; at ${formatTime(arrival.at)} it showed ${versionsText(shown)}, which does not cover it.`
    }
  }
  return undefined
}

function brings(
  { event, deliveries }: SentMessage,
  { value, reportedVc }: VersionedWrite,
  before: number,
): boolean {
  if (!deliveries.some(({ id }) => id < before) || reportedVc === undefined) return false
  return typeof value === 'string' && containsValue(event.body, value)
}
