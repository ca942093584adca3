import type { Run } from '../../rules/checks/run.ts'
import { getFaultTimes } from '../../rules/checks/settled-intervals.ts'

/**
 * Whether a run that was stopped early had been free of writes and faults for `ms`, with none still to come. A convergence
 * deadline of that length has then passed, and the rest of the run couldn't have moved it.
 */
export function hasSettledFor(run: Run, ms: number): boolean {
  const { operations, faults, faultFreeAt = 0, observe } = run.plan
  const readType = observe?.request.type
  // Requests that accompany the final reads only ask for statistics.
  const finalReadAt =
    Math.max(0, ...operations.filter(({ body }) => body.type === readType).map(({ at }) => at)) || Infinity
  const times = [
    faultFreeAt,
    ...operations.flatMap(({ at, body }) => (body.type !== readType && at !== finalReadAt ? at : [])),
    ...faults.flatMap(getFaultTimes),
    // Some deadlines count from the ack.
    ...run
      .requests()
      .flatMap(({ request, invokedAt, reply, timedOutAt }) =>
        request.type !== readType && invokedAt !== finalReadAt ? (reply?.at ?? timedOutAt ?? Infinity) : [],
      ),
  ]
  return times.every((at) => at + ms < run.endsAt)
}
