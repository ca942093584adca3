import { findPayloadValues, getWrittenValues, type Run, type SetWorkload } from '#checks'
import { type SentMessage, type Value, valueKey } from '#trace'

/** A message between nodes that brings values, and those it brings. */
export type Delivery = { sent: SentMessage; values: Value[]; keys: string[] }

/**
 * The messages that bring values, in the order they were sent. An answer and whatever has a type that ends in `_ack`
 * only speak of values, and so does a receipt, which goes to a node that had the value before its sender: unless some
 * node learned a value from one of that type.
 */
export function deliveriesOf(run: Run, workload: SetWorkload): Delivery[] {
  const values = getWrittenValues(run, workload)
  const teaching = typesThatTeach(run)
  return run.index.serverMessages.flatMap((sent): Delivery[] => {
    const teaches = teaching.has(sent.event.body.type)
    if (speaksOnly(sent) && !teaches) return []
    const its = findPayloadValues(sent.event.body, values).filter(
      (value) => teaches || !hadItFirst(run, sent, value),
    )
    return its.length === 0 ? [] : [{ sent, values: its, keys: its.map((value) => valueKey(value)) }]
  })
}

/** The answers in which values stand: who asked may learn them so, and whether that is a delivery is up to its sender. */
export function answersWithValues(run: Run, workload: SetWorkload): Delivery[] {
  const values = getWrittenValues(run, workload)
  return run.index.serverMessages.flatMap((sent): Delivery[] => {
    if (!sent.isReply || isReceipt(sent)) return []
    const its = findPayloadValues(sent.event.body, values)
    return its.length === 0 ? [] : [{ sent, values: its, keys: its.map((value) => valueKey(value)) }]
  })
}

/**
 * Whether a node told another one the same value twice in messages with lists, as who tells all it knows at a pace does.
 * What is then sent along the tree, and what beside it, the trace does not show.
 */
export function repeatsLists(run: Run, workload: SetWorkload): boolean {
  const told = new Set<string>()
  for (const { sent, keys } of deliveriesOf(run, workload)) {
    const { src, dest, body } = sent.event
    if (!Object.values(body).some((field) => Array.isArray(field))) continue
    for (const key of keys) {
      const way = `${src} ${dest} ${body.type} ${key}`
      if (told.has(way)) return true
      told.add(way)
    }
  }
  return false
}

/** Whether a message goes to a node that had come to know the value before its sender did. */
function hadItFirst({ index }: Run, { event: { src, dest } }: SentMessage, value: Value): boolean {
  const learned = index.replicaState.get(valueKey(value))?.learned
  const [there, here] = [learned?.get(dest), learned?.get(src)]
  return there !== undefined && here !== undefined && there.id < here.id
}

function speaksOnly(sent: SentMessage): boolean {
  return sent.isReply || isReceipt(sent)
}

function isReceipt({ event }: SentMessage): boolean {
  return event.body.type.endsWith('_ack')
}

/** The types of the messages by which nodes learned values. */
function typesThatTeach({ trace, index }: Run): Set<string> {
  const types = new Set<string>()
  for (const event of trace.events) {
    const cause = event.kind === 'learn' ? trace.events[event.cause ?? -1] : undefined
    const type = cause?.kind === 'deliver' ? index.sent[cause.message]?.event.body.type : undefined
    if (type !== undefined) types.add(type)
  }
  return types
}
