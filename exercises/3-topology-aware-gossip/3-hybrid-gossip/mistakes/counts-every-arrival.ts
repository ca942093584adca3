import { cite, findValuesInBody, getWrittenValues, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isClient } from '#trace'

export const countsEveryArrival: Mistake = {
  slug: 'counts-every-arrival',
  title: 'Duplicates count as deliveries',
  cause: 'The node counts a delivery before checking whether the value is new.',
  fix: 'Count each value the first time it arrives. Alternatively, compute the stats from the stored values.',
  *evidence(run, finding) {
    if (finding?.reason !== 'wrong-hybrid-stats') return
    const reply = run.trace.events[finding.steps.at(-1)?.eventId ?? -1]
    if (reply?.kind !== 'send') return
    const values = getWrittenValues(run, workload)
    const arrivals = run.index.sent
      // Other client requests, such as `delivery_info`, mention a value without delivering it.
      .filter(({ event }) => !isClient(event.src) || event.body.type === workload.writeType)
      .filter(
        ({ event, deliveries }) => event.dest === reply.src && deliveries.some(({ id }) => id < reply.id),
      )
      .flatMap(({ event }) => [...findValuesInBody(event.body, values)])
    const { size } = new Set(arrivals)
    if (reply.body.total !== arrivals.length || size === arrivals.length) return
    yield cite(
      [reply],
      `${reply.src} had received ${pluralize(size, 'value')} but reported total: ${arrivals.length}, which is the number of arrivals including duplicates.`,
    )
  },
}
