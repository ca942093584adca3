// Why a node lacks a write. The checks and the mistake detectors share these observations.
import { format, type Run, type Step, step } from '#checks'
import { describeWrite, explainMissingWrite, findEntryToken, formatKeyValue, getStoreHistory } from '#stores'
import { type EventOf, isLateReply, type SentMessage, type StoreWrite } from '#trace'
import { getWrites, listWinners } from './model.ts'

/** A write that `node` lacks at `deadline`. */
export type MissingWrite = { write: StoreWrite; node: string; deadline: number }

/** The last part of the time before the deadline. By then, a repair should be long over. */
const lateMs = 5000

/** The messages that carried the write to the node. Undefined if its value could be mistaken for another field. */
function listCarriers(run: Run, { write, node, deadline }: MissingWrite): SentMessage[] | undefined {
  const carrying = findEntryToken(run, write)
  if (carrying === undefined) return undefined
  return run.messages({ to: node, carrying, until: deadline })
}

/**
 * A message that was too large: the first with the write if possible, or else a late one. A peer's digest comes last,
 * because it asks for what that peer lacks.
 */
export function findOversizedMessage(run: Run, missing: MissingWrite): SentMessage | undefined {
  const { node, deadline } = missing
  const carriers = listCarriers(run, missing) ?? []
  if (carriers.some(({ deliveries }) => deliveries.length > 0)) return undefined
  const late = run.messages({ droppedBy: 'too-large', since: deadline - lateMs, until: deadline })
  const incoming = late.filter(({ event }) => event.dest === node)
  return (
    carriers.find(({ drops }) => drops[0]?.reason === 'too-large') ??
    incoming.findLast((sent) => listCarried(sent, getWrites(run)).length > 0) ??
    late.findLast(({ event }) => event.src === node && event.dest === missing.write.node) ??
    late.findLast(({ event }) => event.src === node) ??
    incoming.at(-1)
  )
}

/** The writes whose key and value both appear in a message, whatever its format. */
function listCarried({ event }: SentMessage, writes: StoreWrite[]): StoreWrite[] {
  const fields = new Set<unknown>()
  JSON.stringify(event.body, (name, field) => fields.add(name).add(field) && field)
  return writes.filter(({ key, value }) => fields.has(key) && fields.has(value))
}

/**
 * The late messages that brought the node writes which it hadn't been sent since it started. They tell a repair that is
 * slow from one that is stuck. One such message could be a coincidence.
 */
export function findLateProgress(run: Run, { node, deadline }: MissingWrite) {
  const since = run.events('crash').findLast((event) => event.node === node && event.at < deadline)?.at ?? 0
  let unsent = listWinners(run, deadline).filter((write) => write.node !== node || write.received.at < since)
  const late: SentMessage[] = []
  let writeCount = 0
  for (const message of run.messages({ to: node, since })) {
    const arrivedAt = message.deliveries[0]?.at ?? Infinity
    const carried = arrivedAt <= deadline && !isLateReply(message) ? listCarried(message, unsent) : []
    if (carried.length === 0) continue
    unsent = unsent.filter((write) => !carried.includes(write))
    if (arrivedAt < deadline - lateMs) continue
    late.push(message)
    writeCount += carried.length
  }
  const last = late.at(-1)
  if (last === undefined || late.length < 2) return undefined
  const moreWrites = format.count(writeCount, 'more write')
  const text =
    `${node} was still catching up. ` +
    `In the last ${format.time(lateMs)}, ${late.length} messages brought it ${moreWrites}.`
  return { last, text }
}

/** `earlier` and `later` are the writes in `message` that the same node accepted before and after the missing one. */
export type Gap = { message: SentMessage; earlier: StoreWrite[]; later: StoreWrite[]; hasNewest: boolean }

/** The first message that gave the node later writes of the same writer, if no message ever had the missing one. */
export function findGap(run: Run, missing: MissingWrite): Gap | undefined {
  const { write, node, deadline } = missing
  if (listCarriers(run, missing)?.length !== 0) return undefined
  const own = listWinners(run, deadline).filter((other) => other.node === write.node)
  for (const message of run.messages({ to: node, since: write.received.at })) {
    if (isLateReply(message) || !message.deliveries.some(({ at }) => at <= deadline)) continue
    const carried = listCarried(message, own)
    const later = carried.filter(({ received }) => received.id > write.received.id)
    if (later.length === 0) continue
    const newest = own.findLast(({ received }) => received.id < message.event.id)
    const earlier = carried.filter((other) => !later.includes(other))
    return { message, earlier, later, hasNewest: later.at(-1) === newest }
  }
  return undefined
}

/** The steps start with `written`, which shows the write. */
export function explainMissing(
  run: Run,
  missing: MissingWrite,
  written = describeWrite(missing.write),
): Step[] {
  const { write, node, deadline } = missing
  const label = formatKeyValue(write)
  const subject = { node, value: write.entryId }
  const crash = run.events('crash').findLast((event) => event.node === node && event.at < deadline)
  const isStored = getStoreHistory(run)
    .spansOfEntry(node, write)
    .some(({ startEvent }) => startEvent.id > (crash?.id ?? -1) && startEvent.at <= deadline)
  // If the node never stored its own write, or discarded one, the network isn't to blame.
  if (isStored || (node === write.node && write.received.id > (crash?.id ?? -1)))
    return [written, ...explainMissingWrite(run, write, node, deadline)]
  const oversized = findOversizedMessage(run, missing)
  const stillMissing = step.missing(deadline, `${node} still hadn't stored ${label}.`, subject)
  if (oversized) return [written, step.cause(step.sent(oversized)), stillMissing]
  const progress = findLateProgress(run, missing)
  if (progress) return [written, step.cause(step.event(progress.last.event, progress.text)), stillMissing]
  const gap = findGap(run, missing)
  if (gap) {
    const { event } = gap.message
    const owner = event.src === write.node ? 'its' : `${write.node}'s`
    const text = `${event.src} sent ${gap.later.length} of ${owner} later writes, but not ${format.value(write.key)}.`
    const absence = `No message to ${node} carried ${label} by ${format.time(deadline)}.`
    return [written, step.cause(step.event(event, text)), step.missing(event.at, absence, subject)]
  }
  const path =
    crash && crash.id > write.received.id
      ? [step.fault(crash), ...describeHolder(run, missing, crash), stillMissing]
      : explainMissingWrite(run, write, node, deadline)
  return [written, ...path]
}

/** What a peer that still had the write sent to the node after its crash. */
function describeHolder(run: Run, missing: MissingWrite, crash: EventOf<'crash'>): Step[] {
  const { write, node, deadline } = missing
  const history = getStoreHistory(run)
  const holder = run.nodes.find((other) =>
    history
      .spansOfEntry(other, write)
      .some(({ startEvent, to }) => startEvent.id < crash.id && to > deadline),
  )
  if (holder === undefined) return []
  const isRecent = ({ event }: SentMessage) => event.id > crash.id && event.at <= deadline
  const carrier = listCarriers(run, missing)?.findLast(isRecent)
  if (carrier)
    return [step.cause(carrier.deliveries.length > 0 ? step.received(carrier) : step.sent(carrier))]
  const count = run.messages({ from: holder, to: node }).filter(isRecent).length
  const outcome = count > 0 && listCarriers(run, missing) ? ', but none showed its value' : ''
  const text =
    `${holder} still had ${format.value(write.key)}. ` +
    `After the crash, it sent ${node} ${format.count(count, 'message')}${outcome}.`
  return [step.cause(step.missing(crash.at, text, { node: holder, link: { from: holder, to: node } }))]
}
