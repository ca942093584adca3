import type { HistoryEvent } from '../../../analysis/history/history.ts'
import { formatMetric, pluralize } from '../../../common/format.ts'
import { keyDoesNotExist } from '../../../simulator/cluster/observer.ts'
import {
  type Body,
  getWritten,
  isHeader,
  isRecord,
  isWrite,
  type Json,
} from '../../../simulator/protocol/message.ts'
import { isVersionVector } from '../../../simulator/protocol/version-vector.ts'
import { describeFields, formatContents } from './fields.ts'
import {
  conjugate,
  formatKeyed,
  formatTableKey,
  formatTableValue,
  formatVersion,
  listBriefly,
  listNodes,
} from './values.ts'

type RequestEvent = Extract<HistoryEvent, { kind: 'request' }>

/** The caption of a client's request, or of several similar ones. `nodes` has the receiver of each. */
export function describeRequest(request: RequestEvent, nodes: string[]): string {
  return describeAction(request, nodes) + describeOutcome(request)
}

function describeAction({ client, body, quoted, key, clock }: RequestEvent, nodes: string[]): string {
  const where = `at ${listNodes(nodes)}`
  const areTold = conjugate(nodes, 'are told', 'is told')
  if (nodes.length > 1 && isWrite(body)) return `${pluralize(nodes.length, body.type)} ${where}`
  if (Array.isArray(body.blocked))
    return `${areTold} to block ${body.blocked.map(formatContents).join(', ') || 'no peers'}`
  if (body.type === 'heal') return `${areTold} to heal`
  if (quoted !== undefined) return `${conjugate(nodes, 'report')} ${describeMetrics(quoted)}`
  // A store's requests have a prefix, as in vv_write.
  const verb = body.key === undefined ? body.type : body.type.replace(/^[a-z]+_/, '')
  // A version vector counts each client's writes, so there it matters which client this is.
  const action = body.type.startsWith('vv_') ? `${client} ${verb}s` : verb
  return [action, describeArguments(body, key, clock), where].filter(Boolean).join(' ')
}

function describeArguments(body: Body, key: Json | undefined, clock: number | undefined): string {
  if (isRecord(body.entries))
    return listBriefly(Object.entries(body.entries).map(describeMergedEntry)) || 'nothing'
  if (Array.isArray(body.elements)) return listBriefly(body.elements.map(formatTableValue)) || 'nothing'
  const written = getWritten(body)
  if (written !== undefined) return formatKeyed(key, written) + formatVersion(clock)
  if (body.key !== undefined) return key === undefined ? '' : formatTableKey(key)
  return hasFields(body) ? `with ${describeFields(body)}` : ''
}

/** The writer's ID breaks a tie between timestamps. */
function describeMergedEntry([key, entry = null]: [string, Json | undefined]): string {
  if (!isRecord(entry)) return formatKeyed(key, entry)
  const writer = entry.node === undefined ? '' : ` by ${formatContents(entry.node)}`
  return formatKeyed(key, entry.value ?? null) + formatVersion(entry.ts) + writer
}

function describeOutcome({ outcome, body, reply, clock }: RequestEvent): string {
  const version = formatVersion(reply?.ts ?? reply?.vc)
  // Beside the value, this would seem to have come from the client.
  const returned = version && clock === undefined ? `: returns${version}` : ''
  switch (outcome) {
    case 'ok':
      return reply && !isWrite(body) ? describeReply(reply) : returned
    case 'no-change':
      return returned ? `${returned}, with no visible change` : ': no visible change'
    case 'error':
      return reply?.code === keyDoesNotExist ? ': not found' : ': rejected'
    case 'pending':
      return ': no reply yet'
    case 'no-reply':
      return ': no reply'
  }
}

/** The request's caption already has the key. */
function describeReply({ key: _, ...reply }: Body): string {
  const { values } = reply
  if (Array.isArray(values) && values.length > 0 && values.every(isSibling))
    return `: returns ${listBriefly(values.map(({ value, vc }) => formatTableValue(value) + formatVersion(vc)))}`
  return hasFields(reply) ? `: returns ${describeFields(reply, { keepsEmpty: true })}` : ''
}

const isSibling = (item: Json): item is { value: Json; vc: Json } =>
  isRecord(item) && 'value' in item && isVersionVector(item.vc)

const hasFields = (body: Body) => Object.keys(body).some((name) => !isHeader(name))

function describeMetrics(metrics: Json): string {
  if (!isRecord(metrics)) return formatTableValue(metrics)
  const format = (value: Json) => (typeof value === 'number' ? formatMetric(value) : formatTableValue(value))
  return Object.entries(metrics)
    .map(([name, value]) => `${name} = ${format(value as Json)}`)
    .join(', ')
}
