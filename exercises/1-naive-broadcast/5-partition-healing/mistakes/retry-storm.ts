import { formatOccurrences, formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { intoCut } from '../bounds.ts'
import { excessIntoCut } from '../checks/sends-into-cuts.ts'

export const retryStorm: Mistake = {
  slug: 'retry-storm',
  title: 'Retries follow each other too fast',
  cause:
    'Timers send the same value again too soon: the pause between two tries is too short, or there is a timer for each value, each loss or each start. A cut network is flooded with messages that cannot arrive.',
  fix: 'Wait between tries: 500 ms to 1 s is soon enough here. One timer for each neighbour, not one for each value and loss, keeps it so.',
  /**
   * The same value went into a standing cut more than `most` times within a second, each time by a timer: what a node
   * sends because a message has just reached it is a reaction, however often, and no retry.
   */
  evidence(run) {
    const most = intoCut.naming
    const limits = { naming: most, bare: Number.POSITIVE_INFINITY }
    const byTimer = (cause: number | undefined) => run.trace.events[cause ?? -1]?.kind === 'timer'
    const excess = excessIntoCut(run, workload, limits, ({ event }) => byTimer(event.cause))
    const [first, next] = excess?.messages ?? []
    if (excess === undefined || first === undefined || next === undefined) return undefined
    const { src, dest } = first.event
    return `${src} sent ${formatValue(excess.value)} to ${dest} ${formatOccurrences(excess.messages.length)} in the second from ${formatTime(excess.from)} on, at ${formatTime(first.event.at)}, again at ${formatTime(next.event.at)} and so on, each time by a timer and each time into the cut.`
  },
}
