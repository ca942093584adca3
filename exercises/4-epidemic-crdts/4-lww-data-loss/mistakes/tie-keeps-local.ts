import {
  findVersionedWrites,
  formatList,
  formatTime,
  getConflictMode,
  type Mistake,
  type Run,
  type VersionedWrite,
} from '#checks'
import { containsValue, isClient } from '#trace'
import { ignoresKeys } from '../checks/ignored-keys.ts'
import { type Settled, settledReadings, settles } from '../checks/settled-reads.ts'
import { writeOf } from '../checks/version-reads.ts'
import { versionText } from '../checks/version-words.ts'

export const tieKeepsLocal: Mistake = {
  slug: 'tie-keeps-local',
  title: 'Equal clocks leave each node with its own',
  cause:
    'In lww mode a version wins only by a later clock. When two clocks say the same, neither wins, anywhere.',
  fix: 'When the clocks are equal let the larger node id win: every node must come to the same choice.',
  /**
   * In lww mode two nodes take writes of one key by equal clocks, hear of each other's, and each goes on showing its own
   * without ever having shown the other.
   */
  evidence(run) {
    if (getConflictMode(run) === 'vv') return undefined
    const settled = settledReadings(run, apartMs)
    for (const [one, other] of tiesIn(run)) {
      const at = settled.find(({ reading: { key } }) => key === one.key)?.reading.arrival.at
      const same = settled.filter(({ reading }) => reading.key === one.key && reading.arrival.at === at)
      const [right, wrong] = [showing(same, one), showing(same, other)]
      const keptOwn = right.includes(one.operation.node) && wrong.includes(other.operation.node)
      if (at === undefined || !keptOwn || !ignores(run, one, other) || !ignores(run, other, one)) continue
      return `${one.operation.node} took ${versionText(one)} and ${other.operation.node} took ${versionText(other)} at ${formatTime(one.arrival.at)}, by the same clock, and each was sent the other. At ${formatTime(at)} ${formatList(right)} still showed the one and ${formatList(wrong)} the other.`
    }
    return undefined
  },
  /** Ties don't matter in vv mode: a program whose nodes stay apart there too may lose what it is sent. */
  isRefutedBy: (run) =>
    ignoresKeys(run) || (getConflictMode(run) === 'vv' && settles(run, apartMs).kind === 'fails'),
}

/** After that long nothing is on its way any more that would change it. */
const apartMs = 5000

function tiesIn(run: Run): [VersionedWrite, VersionedWrite][] {
  const writes = findVersionedWrites(run)
  return writes.flatMap((one, place) =>
    writes
      .slice(place + 1)
      .filter(
        ({ key, clock, operation }) =>
          key === one.key && clock === one.clock && operation.node !== one.operation.node,
      )
      .map((other): [VersionedWrite, VersionedWrite] => [one, other]),
  )
}

function showing(settled: Settled[], written: VersionedWrite): string[] {
  return settled
    .filter(
      ({ reading: { shown = [] } }) => shown.length === 1 && shown.some((one) => writeOf(one, [written])),
    )
    .map(({ reading: { node } }) => node)
}

/** Whether the node that took one was sent the other, and never showed it. */
function ignores(
  run: Run,
  { operation: { node } }: VersionedWrite,
  { value, label }: VersionedWrite,
): boolean {
  const learned = run.index.replicaState.get(JSON.stringify(label))?.learned.has(node)
  return (
    learned !== true &&
    typeof value === 'string' &&
    run.index.serverMessages.some(
      ({ event, deliveries }) =>
        event.dest === node &&
        !isClient(event.src) &&
        deliveries.length > 0 &&
        containsValue(event.body, value),
    )
  )
}
