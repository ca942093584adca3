import {
  cite,
  type Evidence,
  findValueForwards,
  formatTime,
  formatValue,
  getWritesByValue,
  type Mistake,
  type ValueForward,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import type { Value } from '#trace'

export const storedAfterForwarding: Mistake = {
  slug: 'stored-late',
  title: 'Values are stored after forwarding',
  cause:
    'The node stores a value only after its neighbors reply. If a client repeats the broadcast before then, the value looks new and is forwarded again.',
  fix: 'Store the value as soon as it arrives, before the first await. The reply can come later.',
  /** Repeated broadcasts were forwarded if, and only if, the node hadn't stored the value yet. */
  *evidence(run) {
    const forwards = findValueForwards(run, workload)
    const resends: Evidence[] = []
    let hasDeduplicated = false
    for (const [key, [first, ...repeats]] of getWritesByValue(run, workload)) {
      if (first === undefined) continue
      const value = first.request[workload.valueField] as Value
      for (const repeat of repeats) {
        const { node } = repeat
        const [arrival] = repeat.sent.deliveries
        const learned = run.index.replicaState.get(key)?.learned.get(node)
        if (arrival === undefined || learned === undefined) return
        const resend = forwards.find(
          ({ forward, values }) => values.includes(value) && forward.event.cause === arrival.id,
        )
        const isStored = learned.id < arrival.id
        if (isStored === (resend !== undefined)) return
        if (isStored) hasDeduplicated = true
        else resends.push(...describeResend(forwards, value, resend, learned.at))
      }
    }
    if (hasDeduplicated) yield* resends
  },
}

function* describeResend(
  forwards: ValueForward[],
  value: Value,
  resend: ValueForward | undefined,
  storedAt: number,
): Iterable<Evidence> {
  if (resend === undefined) return
  const { src, dest, at } = resend.forward.event
  const original = forwards.find(
    ({ forward: { event }, values }) => event.src === src && event.dest === dest && values.includes(value),
  )
  if (original === undefined || original === resend) return
  yield cite(
    [original.forward, resend.forward],
    `${src} sent ${formatValue(value)} to ${dest} at ${formatTime(original.forward.event.at)}, and again at ${formatTime(at)} when a client repeated the broadcast. It stored the value only at ${formatTime(storedAt)}, and never resent a stored value.`,
  )
}
