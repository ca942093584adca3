// Finds a message that went to a node that doesn't exist, or that its receiver had no handler for.

import { findClosestMatches } from '../../course/track/closest-matches.ts'
import type { CheckResult } from '../../report/report.ts'
import type { Slip } from '../../report/slip.ts'
import type { Run } from '../../rules/checks/run.ts'
import { describeMissingHandler } from '../../simulator/node/node-error.ts'
import { isClient, isService, type Value } from '../../simulator/protocol/message.ts'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { containsValue, type SentMessage } from '../../simulator/trace/trace-index.ts'

type MessageSlip = Exclude<Slip, { kind: 'unknown-name' }>

/** Messages that went astray in the same way. */
type Strays = { kind: MessageSlip['kind']; messages: [SentMessage, ...SentMessage[]] }

/** A program can invent a type for each message, and each type costs a pass over the run. */
const maxTypes = 10

/** `check` is undefined after a fatal error. `sources` only supply the names of handlers, which no trace records. */
export function findMessageSlip(
  run: Run,
  check: CheckResult | undefined,
  sources: string[],
): Slip | undefined {
  const declared = sources.flatMap(listHandlerNames)
  const slips = groupStrays(run, declared).flatMap((strays): MessageSlip[] => {
    const { kind, messages } = strays
    const handler = kind === 'unknown-node' ? undefined : findNearestHandler(run, messages[0], declared)
    const culprit = check
      ? (findCitedRequest(check, strays) ?? findLostCopy(run, check, strays, handler !== undefined))
      : messages.find((message) => endsRun(run, message, kind))
    const { src: from, dest: to, body } = (culprit ?? messages[0]).event
    // A check already quotes the reply to a client, and some requests are optional.
    if (isClient(from) && handler === undefined) return []
    const fields = { from, to, type: body.type, isCause: culprit !== undefined }
    return kind === 'unknown-node'
      ? [{ kind, ...fields, nearest: findNearestNode(to, run.nodes), nodes: run.nodes }]
      : [{ kind, ...fields, nearest: handler }]
  })
  const betweenNodes = slips.filter(({ from }) => !isClient(from))
  return (
    slips.find(({ isCause }) => isCause) ?? betweenNodes.find(({ nearest }) => nearest) ?? betweenNodes[0]
  )
}

function groupStrays(run: Run, declared: string[]): Strays[] {
  const { end } = run.trace
  const logs = run.events('log').filter(({ text }) => complaint.test(text))
  const complaints = [
    ...logs.slice(0, maxTypes),
    ...(end.kind === 'threw' ? [{ ...end, text: end.error }] : []),
  ]
  const reported = new Set(complaints.map((said) => findReportedMessage(run, said)))
  const groups = new Map<string, Strays>()
  for (const message of run.index.sent) {
    const kind = classifyMessage(message, declared) ?? (reported.has(message) ? 'no-handler' : undefined)
    if (kind === undefined) continue
    const key = `${kind} ${message.event.body.type}`
    const group = groups.get(key)
    if (group) group.messages.push(message)
    else if (groups.size < maxTypes) groups.set(key, { kind, messages: [message] })
  }
  return [...groups.values()]
}

export function hasNoHandler(message: SentMessage): boolean {
  return classifyMessage(message, []) === 'no-handler'
}

function classifyMessage(
  { event, drops, reply }: SentMessage,
  declared: string[],
): Strays['kind'] | undefined {
  // A Maelstrom service isn't a misspelled node. See `findMissingService`.
  if (isService(event.dest)) return undefined
  if (drops.some(({ reason }) => reason === 'no-such-node')) return 'unknown-node'
  if (drops.some(({ reason }) => reason === 'unhandled')) return 'no-handler'
  // An error in reply to a reply is another bug, which has its own note.
  const error = event.body.in_reply_to === undefined ? reply?.event.body : undefined
  if (error?.type !== 'error' || error.code !== 10) return undefined
  if (error.text === describeMissingHandler(event.dest, event.body.type)) return 'no-handler'
  // An unfinished handler throws the same error.
  return declared.includes(event.body.type) ? undefined : 'not-supported'
}

/** A stdin/stdout node dispatches its own messages, so we know only what it says. Maelstrom's libraries say "No handler". */
const complaint = /\bno handler\b|\b(unknown|unhandled|unsupported) (message |msg |request )?type\b/i

/** The node's latest message whose type the complaint names. */
function findReportedMessage(run: Run, { node, at, text }: { node: string; at: number; text: string }) {
  if (!complaint.test(text)) return undefined
  const words = text
    .slice(text.search(complaint))
    .replace(complaint, '')
    .split(/[^\w-]+/)
  const message = run.index.sent.findLast(
    ({ event, deliveries }) =>
      event.dest === node &&
      deliveries.some((delivery) => delivery.at <= at) &&
      words.includes(event.body.type),
  )
  // A reply needs no handler.
  return message?.event.body.in_reply_to === undefined ? message : undefined
}

/** Matches `node.on('x'`, Go's `n.Handle("x"`, `case 'x'` and `type === 'x'`. */
function listHandlerNames(source: string): string[] {
  const code = source.replace(/^\s*(\/\/|\/?\*).*/gm, '')
  const pattern = /(?:\.(?:on|handle)\(|\bcase|type ?===?)\s*["'`]([\w.: -]{1,60})["'`]/gi
  return [...code.matchAll(pattern)].map(([, name = '']) => name)
}

function findNearestHandler(run: Run, { event }: SentMessage, declared: string[]): string | undefined {
  const { type } = event.body
  const answered = run.index.sent.flatMap((other) =>
    other.reply && other.reply.event.body.type !== 'error' ? other.event.body.type : [],
  )
  const handlers = new Set([...declared, ...answered])
  if (handlers.has(type)) return undefined
  // "gossip_ok" is close to "gossip", but it isn't a misspelling of the message that it answers.
  const trigger = run.triggerOf(event)
  if (trigger.from === event.dest) handlers.delete(trigger.body.type)
  handlers.delete(type.replace(/[_-]?(ok|ack|reply)$/i, ''))
  if (isClient(event.src)) for (const other of answered) handlers.delete(other)
  return findClosestMatches(type.toLowerCase(), [...handlers], (name) => [name.toLowerCase()])[0]
}

/** Node IDs are all one edit apart, so only the number tells which one "N2" or "node2" means. */
function findNearestNode(name: string, nodes: string[]): string | undefined {
  const getNumber = (id: string) => Number(/^\D*(\d+)\D*$/.exec(id)?.[1])
  return nodes.find((node) => getNumber(node) === getNumber(name))
}

function endsRun(run: Run, message: SentMessage, kind: Strays['kind']): boolean {
  const { end } = run.trace
  if (end.kind !== 'threw') return false
  if (kind === 'unknown-node') return end.while === protocolViolation && end.node === message.event.src
  const text = message.reply?.event.body.text
  if (typeof text === 'string' && text !== '') return end.error.includes(text)
  return message.drops.length === 0 && message === findReportedMessage(run, { ...end, text: end.error })
}

/** A client's request that the check is about. */
function findCitedRequest({ steps = [] }: CheckResult, { messages }: Strays): SentMessage | undefined {
  return messages.find(
    ({ event, reply }) =>
      isClient(event.src) &&
      steps.some(({ eventId = -1 }) => eventId === event.id || eventId === reply?.event.id),
  )
}

/** The stray message that kept the failing value from a node. An ignored ack never is, because its receiver has the value. */
function findLostCopy(
  run: Run,
  { value, nodes }: CheckResult,
  { kind, messages }: Strays,
  isMisspelled: boolean,
) {
  const replicas = value === undefined ? undefined : run.index.replicaState.get(value)
  if (replicas === undefined) return undefined
  const lacking = (nodes ?? run.nodes).filter((node) => !replicas.holders.has(node))
  if (lacking.length === 0) return undefined
  const subject = (replicas.record?.key ?? replicas.value) as Value
  const carries = ({ event }: SentMessage) => containsValue(event.body, subject)
  const isToLacking = ({ event }: SentMessage) => lacking.includes(event.dest)
  const isNeeded = (message: SentMessage) =>
    kind === 'unknown-node' ? !isAnswerToPeer(run, message) : isToLacking(message)
  const copy = messages.find((message) => isNeeded(message) && carries(message))
  if (copy && isMisspelled) return copy
  // If the program also sent the value properly, it failed for some other reason too.
  const isProper = ({ event }: SentMessage) =>
    kind === 'unknown-node' || event.body.type !== messages[0].event.body.type
  if (run.index.serverMessages.some((other) => isToLacking(other) && isProper(other) && carries(other)))
    return undefined
  if (copy) return copy
  // A digest doesn't carry the value, but it starts the exchange that would.
  const isOnlyTraffic = run.index.serverMessages.every((other) => other.isReply || !isProper(other))
  return isMisspelled && isOnlyTraffic ? messages.find(({ event }) => !isClient(event.src)) : undefined
}

/** A forward has the type of the message that prompted it. Anything else may be an ack. */
function isAnswerToPeer(run: Run, { event }: SentMessage): boolean {
  const trigger = run.triggerOf(event)
  return trigger.kind === 'node' && trigger.body.type !== event.body.type
}
