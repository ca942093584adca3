import {
  findVersionedWrites,
  formatTime,
  getConflictMode,
  getReplicaHistory,
  type Mistake,
  type ReplicaHistory,
  type Run,
  type VersionedWrite,
} from '#checks'
import { type EventOf, isClient, valueKey } from '#trace'
import { versionText } from '../checks/version-words.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Whatever comes last wins',
  cause:
    'In lww mode a node lets a version that arrives replace one that was written later. Often it looks at no clock, or at its own, and not at that of the node that took the write.',
  fix: 'Keep with every version the clock and the node that took the write, send both along, and keep the later of the two.',
  /** In lww mode messages of other nodes made nodes put one version in the place of another, and elsewhere the other way round. */
  evidence(run) {
    if (getConflictMode(run) === 'vv') return undefined
    const replaced = replacementsIn(run)
    for (const back of replaced) {
      if (back.now.clock >= back.gone.clock) continue
      const forth = replaced.find(
        ({ gone, now }) => gone.label === back.now.label && now.label === back.gone.label,
      )
      if (forth === undefined) continue
      const { event, src, gone, now } = back
      return `At ${formatTime(event.at)} a message from ${src} made ${event.node} show ${versionText(now)} in the place of ${versionText(gone)}; at ${formatTime(forth.event.at)} one from ${forth.src} made ${forth.event.node} do the reverse. Whichever of the two is the later, one of these was a step back.`
    }
    return undefined
  },
}

type Replacement = { event: EventOf<'forget'>; src: string; gone: VersionedWrite; now: VersionedWrite }

function replacementsIn(run: Run): Replacement[] {
  const writes = new Map(findVersionedWrites(run).map((written) => [written.label, written]))
  const knowing = getReplicaHistory(run)
  return run.trace.events.flatMap((event): Replacement[] => {
    if (event.kind !== 'forget') return []
    const cause = run.trace.events[event.cause ?? -1]
    const gone = writes.get(event.value as string)
    if (gone === undefined || cause?.kind !== 'deliver' || isClient(cause.src)) return []
    return knowing
      .keysAt(event.node, event)
      .flatMap((key) => writes.get(JSON.parse(key)) ?? [])
      .filter(({ key, label }) => key === gone.key && cameWith(knowing, event, label))
      .map((now) => ({ event, src: cause.src, gone, now }))
  })
}

/** Whether the node came to show a version in the very step in which it stopped showing another. */
function cameWith(knowing: ReplicaHistory, { node, cause }: EventOf<'forget'>, text: string): boolean {
  return knowing.spans(node, valueKey(text)).some(({ from }) => from.cause === cause)
}
