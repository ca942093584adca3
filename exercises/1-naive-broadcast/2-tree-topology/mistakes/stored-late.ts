import {
  findValueForwards,
  formatTime,
  formatValue,
  getWritesByValue,
  type Mistake,
  type ValueForward,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import type { Value } from '#trace'

export const storedLate: Mistake = {
  slug: 'stored-late',
  title: 'A value is stored only after it has been sent on',
  cause:
    'A node stores a value when the others have answered. Until then it takes the value for new, and when a client broadcasts it once more, it goes through the tree once more.',
  fix: 'Store the value the moment it comes, before the first await, and answer when you like.',
  /**
   * A value that clients broadcast twice was sent on again wherever the node did not show it yet, and nowhere else: so
   * it is by what it shows that a node tells a new value.
   */
  evidence(run) {
    const all = findValueForwards(run, workload)
    let sentence: string | undefined
    let isKnownKept = false
    for (const [key, [first, ...repeats]] of getWritesByValue(run, workload)) {
      if (first === undefined) continue
      const value = first.request[workload.field] as Value
      for (const repeat of repeats) {
        const { node } = repeat
        const [arrival] = repeat.sent.deliveries
        const learned = run.index.replicaState.get(key)?.learned.get(node)
        if (arrival === undefined || learned === undefined) return undefined
        const again = all.find(
          ({ forward, values }) => values.includes(value) && forward.event.cause === arrival.id,
        )
        const isShown = learned.id < arrival.id
        if (isShown === (again !== undefined)) return undefined
        if (isShown) isKnownKept = true
        else sentence ??= sentTwice(all, value, again, `${formatTime(learned.at)}`)
      }
    }
    return isKnownKept ? sentence : undefined
  },
}

function sentTwice(
  all: ValueForward[],
  value: Value,
  again: ValueForward | undefined,
  shownAt: string,
): string | undefined {
  if (again === undefined) return undefined
  const { src, dest, at } = again.forward.event
  const before = all.find(
    ({ forward: { event }, values }) => event.src === src && event.dest === dest && values.includes(value),
  )
  if (before === undefined || before === again) return undefined
  return `${src} sent ${formatValue(value)} to ${dest} at ${formatTime(before.forward.event.at)}, and again at ${formatTime(at)}, when a client broadcast it once more. It did not show the value before ${shownAt}; values that it showed it did not send again.`
}
