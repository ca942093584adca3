import { dominates, formatTime, getConflictMode, type Mistake, type Run, type VersionedWrite } from '#checks'
import { settledReadings } from '../checks/settled-reads.ts'
import { writeOf } from '../checks/version-reads.ts'
import { versionText } from '../checks/version-words.ts'

export const vectorsBeforeClocks: Mistake = {
  slug: 'vectors-before-clocks',
  title: 'In lww mode vectors decide before clocks do',
  cause:
    'A version that covers the other wins even where its clock is the earlier one, as if the mode were vv.',
  fix: 'In lww mode compare the clocks, then the node ids, and nothing else. What covers what matters in vv mode alone.',
  /**
   * In lww mode all nodes end with a version that covers the latest one, which no node ever took in its place; where no
   * vector covers the other they end with the latest.
   */
  evidence(run) {
    if (getConflictMode(run) === 'vv') return undefined
    let isClockAsked = false
    const wrong: { said: string; kept: VersionedWrite }[] = []
    for (const { reading, expected } of settledReadings(run, settledMs)) {
      const { shown = [], before, arrival, key } = reading
      const [version] = shown
      const [latest] = expected
      const kept = version === undefined ? undefined : writeOf(version, before)
      if (shown.length !== 1 || kept === undefined || latest === undefined) return undefined
      if (kept === latest) {
        isClockAsked ||= before.some(({ vc }) => !dominates(latest.vc, vc))
        continue
      }
      if (!dominates(kept.vc, latest.vc) || kept.clock === latest.clock) return undefined
      const [took, earlier] = [latest.operation.node, kept.operation.node]
      const said = `${took} took ${versionText(latest)} of ${JSON.stringify(key)} when its clock stood at ${formatTime(latest.clock)}, ${earlier} took ${versionText(kept)} when its own stood at ${formatTime(kept.clock)}. At ${formatTime(arrival.at)} ${reading.node} showed the latter, which covers the former.`
      wrong.push({ said, kept })
    }
    const [first] = wrong
    if (first === undefined || !isClockAsked || wrong.some(({ kept }) => wasGivenUp(run, kept)))
      return undefined
    return first.said
  },
}

/** After that long nothing is on its way any more. */
const settledMs = 5000

function wasGivenUp({ trace }: Run, { label }: VersionedWrite): boolean {
  return trace.events.some((event) => event.kind === 'forget' && event.value === label)
}
