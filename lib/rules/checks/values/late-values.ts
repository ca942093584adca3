import { formatNumber, formatValue, pluralize } from '../../../common/format.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { customEncodingNote, usesCustomEncoding } from './encoded-values.ts'
import { describeArrival } from './missing-values.ts'

/** Explains the earliest of a value's late arrivals, since the later ones may only be its consequence. */
export function explainLateValue(
  run: Run,
  write: Operation,
  arrivals: EventOf<'learn'>[],
  deadline: number,
): Step[] {
  const [learn] = arrivals.toSorted((a, b) => a.id - b.id)
  if (learn === undefined) return [step.requested(write)]
  const { node, value } = learn
  const transmissions = run.messages({ to: node, carrying: value }).filter(({ event }) => event.at < deadline)
  const dropped = transmissions.filter(({ deliveries }) => deliveries.length === 0).length
  const heal = run.events('heal').findLast(({ at }) => at > write.invokedAt && at < deadline)
  const arrival = describeArrival(run, learn)
  const { link } = arrival
  const summary =
    transmissions.length === 0
      ? `No node had sent ${formatValue(value)} to ${node} yet.`
      : `${formatNumber(dropped)} of ${pluralize(transmissions.length, 'attempt')} to reach ${node} had been dropped.`
  const text = `The deadline passed. ${usesCustomEncoding(run) ? customEncodingNote : summary}`
  return [
    step.requested(write, value),
    ...transmissions.slice(-1).map((last) => step.sent(last, value)),
    ...(heal ? [step.fault(heal)] : []),
    step.missing(deadline, text, { node: link?.from ?? node, link, value }),
    arrival,
  ]
}
