import { fail, formatDifference, type Run, skip, step } from '#checks'
import { canonicalJson, type Json, type Operation } from '#trace'

/** The protocol check reports replies that are missing or have no value. */
export function* echoesEachValue(run: Run) {
  const requests = run.requests('echo')
  if (requests.every(({ reply }) => reply?.body.echo === undefined)) yield skip('no reply contained a value')
  for (const operation of requests) {
    const { node, request, reply } = operation
    const expected = request.echo as Json
    const actual = reply?.body.echo
    if (actual === undefined || isJsonEqual(expected, actual)) continue
    const source = requests.find(
      (other) =>
        other.node === node &&
        isJsonEqual(other.request.echo, actual) &&
        arrivedBeforeReply(other, operation),
    )
    const { reason, detail } = source ? describeMixUp(operation, source) : describeChange(expected, actual)
    const [sent, returned] = formatDifference(expected, actual)
    yield fail({
      reason,
      message: `${node} should have echoed ${sent} but returned ${returned}. ${detail}`,
      at: reply?.at,
      expected,
      actual,
      steps: [
        source && step.requested(source),
        step.requested(operation),
        step.cause(step.replied(operation)),
      ],
    })
  }
}

/** Ignores the order of object keys. */
export function isJsonEqual(a: Json | undefined, b: Json | undefined): boolean {
  return a === undefined || b === undefined ? a === b : canonicalJson(a) === canonicalJson(b)
}

/** Compares event IDs, because many requests and replies can share a millisecond. */
function arrivedBeforeReply(other: Operation, { sent }: Operation): boolean {
  return other.sent.deliveries.some(({ id }) => sent.reply !== undefined && id < sent.reply.event.id)
}

function describeMixUp({ request, sent }: Operation, source: Operation) {
  const origin = `That value is from another request by ${source.client}`
  if (source.request.msg_id !== request.msg_id || source.sent.event.id > sent.event.id)
    return { reason: 'value-from-other-request', detail: `${origin}.` }
  const detail = `${origin}, also with msg_id ${request.msg_id}: IDs are only unique per client.`
  return { reason: 'msg-id-collision', detail }
}

function describeChange(expected: Json, actual: Json) {
  const [before, after] = [expected, actual].map(getJsonType)
  return before === after
    ? { reason: 'value-changed', detail: `The two ${before}s differ.` }
    : { reason: 'type-changed', detail: `The type changed from ${before} to ${after}.` }
}

export function getJsonType(value: Json): string {
  if (value === null) return 'null'
  return Array.isArray(value) ? 'array' : typeof value
}
