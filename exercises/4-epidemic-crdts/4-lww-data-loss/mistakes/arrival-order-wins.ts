import type { Run } from '../../../../lib/check/run.ts'
import { type Knowing, knowingOf } from '../../../../lib/check/values/knowledge.ts'
import { modeOf, versionsOf, type Written } from '../../../../lib/check/versions/versions.ts'
import { time } from '../../../../lib/check/words.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { isClient, valueKey } from '../../../../lib/protocol/message.ts'
import type { EventOf } from '../../../../lib/trace/event.ts'
import { versionText } from '../checks/version-words.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Whatever comes last wins',
  cause:
    'In lww mode a node lets a version that arrives replace one that was written later. Often it looks at no clock, or at its own, and not at that of the node that took the write.',
  fix: 'Keep with every version the clock and the node that took the write, send both along, and keep the later of the two.',
  /** In lww mode messages of other nodes made nodes put one version in the place of another, and elsewhere the other way round. */
  evidence(run) {
    if (modeOf(run) === 'vv') return undefined
    const replaced = replacementsIn(run)
    for (const back of replaced) {
      if (back.now.clock >= back.gone.clock) continue
      const forth = replaced.find(
        ({ gone, now }) => gone.text === back.now.text && now.text === back.gone.text,
      )
      if (forth === undefined) continue
      const { event, src, gone, now } = back
      return `At ${time(event.at)} a message from ${src} made ${event.node} show ${versionText(now)} in the place of ${versionText(gone)}; at ${time(forth.event.at)} one from ${forth.src} made ${forth.event.node} do the reverse. Whichever of the two is the later, one of these was a step back.`
    }
    return undefined
  },
}

type Replacement = { event: EventOf<'forget'>; src: string; gone: Written; now: Written }

function replacementsIn(run: Run): Replacement[] {
  const writes = new Map(versionsOf(run).map((written) => [written.text, written]))
  const knowing = knowingOf(run)
  return run.trace.events.flatMap((event): Replacement[] => {
    if (event.kind !== 'forget') return []
    const cause = run.trace.events[event.cause ?? -1]
    const gone = writes.get(event.value as string)
    if (gone === undefined || cause?.kind !== 'deliver' || isClient(cause.src)) return []
    return knowing
      .knownBy(event.node, event)
      .flatMap((key) => writes.get(JSON.parse(key)) ?? [])
      .filter(({ key, text }) => key === gone.key && cameWith(knowing, event, text))
      .map((now) => ({ event, src: cause.src, gone, now }))
  })
}

/** Whether the node came to show a version in the very step in which it stopped showing another. */
function cameWith(knowing: Knowing, { node, cause }: EventOf<'forget'>, text: string): boolean {
  return knowing.spans(node, valueKey(text)).some(({ from }) => from.cause === cause)
}
