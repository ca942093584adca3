import {
  checkReplies,
  type Finding,
  formatTime,
  formatType,
  formatValue,
  holds,
  type ReplySchemas,
  type Run,
} from '#checks'
import { canonicalJson, formatStoreEntry } from '#trace'
import { shownBy } from './answers-alone.ts'
import { entryText } from './entry-order.ts'
import { origin, Showing } from './shown-entries.ts'

/** Every request is answered in its documented shape, and in time; a `kv_read` also with error 20. */
export function storeAnswers(run: Run, shapes: ReplySchemas, withinMs: number): Finding {
  const late = run.index.operations.find(
    ({ reply, invokedAt }) => reply !== undefined && reply.at > invokedAt + withinMs,
  )
  if (late?.reply !== undefined) {
    const { client, node, request, invokedAt, reply } = late
    return {
      kind: 'fails',
      at: invokedAt,
      message: `${client} sent ${node} ${formatType(request.type)} at ${formatTime(invokedAt)}, and was answered ${formatTime(reply.at - invokedAt)} later. A node answers from its own memory, in ${formatTime(withinMs)} at most, whatever becomes of the others.`,
    }
  }
  const documented = run.index.operations.filter(
    ({ request, reply }) =>
      !(request.type === 'kv_read' && reply?.body.type === 'error' && reply.body.code === 20),
  )
  const finding = checkReplies({ ...run, index: { ...run.index, operations: documented } }, shapes)
  if (finding.kind === 'fails') return finding
  for (const { client, node, request, reply, invokedAt } of documented) {
    const field = numberFields[reply?.body.type ?? '']
    if (reply === undefined || field === undefined || typeof reply.body[field] === 'number') continue
    return {
      kind: 'fails',
      at: invokedAt,
      message: `${client} sent ${node} ${formatType(request.type)} at ${formatTime(invokedAt)}. In the answer "${reply.body.type}" the field "${field}" should be a number, and is ${formatValue(reply.body[field])}.`,
    }
  }
  return holds
}

const numberFields: { [answer: string]: string } = {
  write_ok: 'ts',
  kv_read_ok: 'ts',
  kv_merge_ok: 'updated',
}

/** Reading is answered at once and changes nothing, and a client sees what the observer sees, with the ts it was given. */
export function storeReadsTruly(run: Run): Finding {
  const { trace, index } = run
  const unreadable = trace.events.find((event) => event.kind === 'unreadable')
  if (unreadable?.kind === 'unreadable') {
    const { at, node, problem } = unreadable
    return { kind: 'fails', at, message: `At ${formatTime(at)} on ${node}: ${problem}.` }
  }
  const showing = new Showing(run)
  for (const { client, node, request, reply, sent } of index.operations) {
    const [arrival] = sent.deliveries
    // Judged only where the answer came at once, so that nothing happened in between.
    if (request.type !== 'kv_read' || arrival === undefined || reply?.at !== arrival.at) continue
    const key = request.key as string
    const asked = `At ${formatTime(arrival.at)} ${node} answered ${client}'s "kv_read" of ${formatValue(key)}`
    const shown = shownBy(reply.body)
    const brought = shown && showing.entries.shownAs(formatStoreEntry(key, shown.value))
    if (shown !== undefined && brought !== undefined && shown.ts !== brought.entry.ts) {
      return {
        kind: 'fails',
        at: arrival.at,
        message: `${asked} with value ${formatValue(shown.value)} and ts ${shown.ts}. That value came with ts ${brought.entry.ts}, and keeps it wherever it goes.`,
        chain: [origin(brought)],
      }
    }
    if (reply.body.type === 'kv_read_ok' && reply.body.key !== key) {
      return {
        kind: 'fails',
        at: arrival.at,
        message: `${asked} with key ${formatValue(reply.body.key)}.`,
      }
    }
    const held = showing.at(node, key, arrival)
    if (held === undefined) continue
    if (shown !== undefined && canonicalJson(shown.value) === canonicalJson(held.entry.value)) continue
    return {
      kind: 'fails',
      at: arrival.at,
      message: `${asked} with ${shown === undefined ? formatValue(reply.body) : `value ${formatValue(shown.value)}`}, though it held ${entryText(held.entry)}, as it said when the harness asked at the same moment.`,
      chain: [origin(held)],
    }
  }
  return holds
}
