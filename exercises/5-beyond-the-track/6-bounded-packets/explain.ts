// Why a node lacks a write. The checks and the mistake detectors share these observations.
import { format, type Run, type Step, step, sum } from '#checks'
import { describeWrite, explainMissingWrite, findEntryToken, formatKeyValue, getStoreHistory } from '#stores'
import { envelopeBytes, type SentMessage, type StoreWrite } from '#trace'
import { listWinners, maxPacketBytes } from './model.ts'

/** A write that `node` lacks at `deadline`. */
export type MissingWrite = { write: StoreWrite; node: string; deadline: number }

export const getSize = ({ event }: SentMessage) => envelopeBytes(event.src, event.dest, event.body)

/** This late, a message is part of a repair that isn't getting anywhere. */
const lateMs = 5000

/** The messages that carried the write to the node. Undefined if its value could be mistaken for another field. */
function listCarriers(run: Run, { write, node, deadline }: MissingWrite): SentMessage[] | undefined {
  const carrying = findEntryToken(run, write)
  if (carrying === undefined) return undefined
  return run.messages({ to: node, carrying }).filter(({ event }) => event.at <= deadline)
}

/** A message that was too large: the first with the write if possible, or else a late one to or from the node. */
export function findOversizedMessage(run: Run, missing: MissingWrite): SentMessage | undefined {
  const { node, deadline } = missing
  const carriers = listCarriers(run, missing) ?? []
  if (carriers.some(({ deliveries }) => deliveries.length > 0)) return undefined
  const late = run
    .messages({ droppedBy: 'too-large', since: deadline - lateMs })
    .filter(({ event }) => event.at <= deadline)
  return (
    carriers.find(({ drops }) => drops[0]?.reason === 'too-large') ??
    late.findLast(({ event }) => event.dest === node) ??
    late.findLast(({ event }) => event.src === node)
  )
}

/** `earlier` and `later` are the writes in `message` that the same node accepted before and after the missing one. */
export type Gap = { message: SentMessage; earlier: StoreWrite[]; later: StoreWrite[]; hasNewest: boolean }

/** The first message that gave the node later writes of the same writer, if no message ever had the missing one. */
export function findGap(run: Run, missing: MissingWrite): Gap | undefined {
  const { write, node, deadline } = missing
  if (listCarriers(run, missing)?.length !== 0) return undefined
  const own = listWinners(run, deadline).filter((other) => other.node === write.node)
  for (const message of run.messages({ to: node, since: write.received.at })) {
    if (!message.deliveries.some(({ at }) => at <= deadline)) continue
    const fields = new Set<unknown>()
    JSON.stringify(message.event.body, (name, field) => fields.add(name).add(field) && field)
    const carried = own.filter(({ key, value }) => fields.has(key) && fields.has(value))
    const later = carried.filter(({ received }) => received.id > write.received.id)
    if (later.length === 0) continue
    const newest = own.findLast(({ received }) => received.id < message.event.id)
    const earlier = carried.filter((other) => !later.includes(other))
    return { message, earlier, later, hasNewest: later.at(-1) === newest }
  }
  return undefined
}

export function explainMissing(run: Run, missing: MissingWrite): Step[] {
  const { write, node, deadline } = missing
  const written = describeWrite(write)
  const [label, subject] = [formatKeyValue(write), { node, value: write.entryId }]
  const crash = run.events('crash').findLast((event) => event.node === node && event.at < deadline)
  const isStored = getStoreHistory(run)
    .spansOfEntry(node, write)
    .some(({ startEvent }) => startEvent.id > (crash?.id ?? -1))
  // If the node never stored its own write, or discarded one, the network isn't to blame.
  if (isStored || (node === write.node && write.received.id > (crash?.id ?? -1)))
    return [written, ...explainMissingWrite(run, write, node, deadline)]
  const oversized = findOversizedMessage(run, missing)
  const stillMissing = step.missing(deadline, `${node} still hadn't stored ${label}.`, subject)
  if (oversized) return [written, step.cause(step.sent(oversized)), stillMissing]
  const gap = findGap(run, missing)
  if (gap) {
    const { event } = gap.message
    const text = `${event.src} sent ${format.count(gap.later.length, 'later write')} of ${write.node}, but not ${format.value(write.key)}.`
    const absence = `No message to ${node} carried ${label} by ${format.time(deadline)}.`
    return [written, step.cause(step.event(event, text)), step.missing(event.at, absence, subject)]
  }
  const forgotten = crash && crash.id > write.received.id
  const path = forgotten
    ? [step.fault(crash), step.missing(deadline, `${node} hadn't stored ${label} again.`, subject)]
    : explainMissingWrite(run, write, node, deadline)
  return [written, ...path, ...describeBacklog(run, missing)]
}

/** A node that is only slow looks like one that is stuck, apart from its traffic. */
function describeBacklog(run: Run, { node, deadline }: MissingWrite): Step[] {
  const full = run
    .messages({ to: node, since: deadline - lateMs })
    .filter((sent) => sent.deliveries.some(({ at }) => at <= deadline) && getSize(sent) > maxPacketBytes / 2)
  if (full.length === 0) return []
  const text = `In the last ${format.time(lateMs)}, ${node} was still receiving data: ${format.bytes(sum(full.map(getSize)))} in ${format.count(full.length, 'large message')}.`
  return [step.note(deadline, text, { node })]
}
