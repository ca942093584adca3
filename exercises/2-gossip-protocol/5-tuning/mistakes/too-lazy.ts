import { findValuesInBody, formatOccurrences, formatTime, getWrittenValues, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, valueKey } from '#trace'
import { required } from '../bounds.ts'
import { costOf } from '../checks/load-cost.ts'

export const tooLazy: Mistake = {
  slug: 'too-lazy',
  title: 'Values wait too long on their way',
  cause:
    'A value moves on only when a timer rings, and it takes several such steps to everybody. Each step costs the 100 ms of the message and, on average, half an interval and more.',
  fix: 'Take fewer steps: let the node that has a value from its client send that value, alone, to all others at once, and count these messages like all others. Keep the timer for what was lost.',
  /**
   * In a load without faults most values were slow, and on the nodes on their way they waited long before they went on.
   * Where only some values are slow, it is not the usual wait that makes them so.
   */
  evidence(run) {
    const { faults, loss } = run.trace.plan
    const cost = costOf(run, workload)
    if (cost === undefined || faults.length > 0 || loss !== undefined) return undefined
    if (cost.medianMs < required.medianMs) return undefined
    const values = getWrittenValues(run, workload)
    const left = new Set<string>()
    let [waits, total] = [0, 0]
    for (const sent of run.index.serverMessages) {
      const { src, at, body } = sent.event
      if (!isForward(sent)) continue
      for (const value of findValuesInBody(body, values)) {
        const key = valueKey(value)
        if (left.has(`${src} ${key}`)) continue
        left.add(`${src} ${key}`)
        const learnedAt = run.index.replicaState.get(key)?.learned.get(src)?.at ?? at
        waits++
        total += Math.max(0, at - learnedAt)
      }
    }
    if (waits === 0 || total / waits < longMs) return undefined
    const median = Number.isFinite(cost.medianMs) ? formatTime(cost.medianMs) : 'for ever'
    return `Before a node passed a value on, it kept it for ${formatTime(total / waits)} on average, ${formatOccurrences(waits)}. With several such stops on its way a value took ${median} in the middle.`
  },
}

/** A wait shorter than this is no matter beside the hops. */
const longMs = 100
