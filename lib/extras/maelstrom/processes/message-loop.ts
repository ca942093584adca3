// A real-time trace doesn't show what caused a message, so a storm looks like fast gossip or like retries. An experiment
// tells them apart: one new process gets a message once, and another gets it many times. Timers send as much in both.

import { setTimeout as sleep } from 'node:timers/promises'
import { groupBy } from '../../../common/collections.ts'
import { harnessClientId, isClient, type Message, withoutIds } from '../../../simulator/protocol/message.ts'
import { createCutoffEnd } from '../../../simulator/trace/event.ts'
import type { RepeatedMessage, Trace } from '../../../simulator/trace/trace.ts'
import { ProbedNode, type SpawnProbe } from './probed-node.ts'

/** A message is a suspect if the run has this many copies of it on one link. */
const minCopies = 5
const probeCopies = 40
/** A probe ends once the copies have had no effect for this long. */
const probeMs = 1800
const maxProbeMs = 8000
const checkEveryMs = 50
/** Each takes `probeMs`, so this bounds the delay for a program that has no loop. */
const maxDeadEnds = 3
const maxLoopLength = 30

/** Sets the trace's `messageLoop`. A run that has one ends as a storm, because its other failures are consequences. */
export async function diagnoseStorm(trace: Trace, spawn: SpawnProbe): Promise<Trace> {
  const { end, events } = trace
  if (end.kind !== 'finished' && end.kind !== 'capped') return trace
  const messageLoop = await findLoop(trace, spawn)
  if (messageLoop.length === 0) return { ...trace, messageLoop }
  if (end.kind === 'finished' && (await isHeartbeat(messageLoop, trace, spawn)))
    return { ...trace, messageLoop: [] }
  return { ...trace, messageLoop, end: createCutoffEnd('repeats', events.length, end.at) }
}

/** A node that pings again after each pong also makes a loop, but starts it without any input. */
async function isHeartbeat(loop: RepeatedMessage[], trace: Trace, spawn: SpawnProbe): Promise<boolean> {
  async function isSentWhenIdle({ src, body }: Message): Promise<boolean> {
    const idle = new ProbedNode(spawn)
    try {
      await idle.setUp(listSetupRequests(trace, src))
      await sleep(probeMs)
      return idle.sent.some((message) => message.body.type === body.type)
    } finally {
      await idle.stop()
    }
  }
  return (await Promise.all(loop.map(isSentWhenIdle))).includes(true)
}

/** A depth-first search from the most repeated message of each type. */
async function findLoop(trace: Trace, spawn: SpawnProbe): Promise<RepeatedMessage[]> {
  const suspects = listRepeatedMessages(trace)
  const probed = new Set<RepeatedMessage>()
  let deadEnds = 0
  async function search(path: RepeatedMessage[], candidates: RepeatedMessage[]): Promise<RepeatedMessage[]> {
    const loopStart = path.findLastIndex((message) => candidates.includes(message))
    if (loopStart !== -1) return path.slice(loopStart)
    // Returning to a node closes the loop sooner.
    const returning = candidates.filter((next) => !isReply(next) && path.some(({ src }) => src === next.dest))
    for (const message of [...returning, ...candidates]) {
      if (probed.has(message) || deadEnds === maxDeadEnds || path.length === maxLoopLength) continue
      probed.add(message)
      const sentByReceiver = suspects.filter(({ src }) => src === message.dest)
      if (sentByReceiver.length === 0) continue
      const effects = await findEffects(message, sentByReceiver, trace, spawn)
      if (effects.every(isReply)) deadEnds++
      const loop = await search([...path, message], effects)
      if (loop.length > 0) return loop
    }
    return []
  }
  const byType = groupBy(suspects, ({ body }) => body.type)
  return search(
    [],
    [...byType.values()].flatMap((messages) => messages.slice(0, 1)),
  )
}

/** Requests come before replies, and then the most repeated come first. */
function listRepeatedMessages({ events, plan: { nodes } }: Trace): RepeatedMessage[] {
  const messages = new Map<string, RepeatedMessage>()
  for (const event of events) {
    if (event.kind !== 'send' || !nodes.includes(event.src) || !nodes.includes(event.dest)) continue
    const { src, dest, body } = event
    const key = `${src} ${dest} ${getContent(event)}`
    messages.set(key, { src, dest, body, count: (messages.get(key)?.count ?? 0) + 1 })
  }
  return [...messages.values()]
    .filter(({ count }) => count >= minCopies)
    .sort((a, b) => Number(isReply(a)) - Number(isReply(b)) || b.count - a.count)
}

/** The candidates that the receiver of a message sends again for every copy that it gets. */
async function findEffects(
  { src, dest, body }: Message,
  candidates: RepeatedMessage[],
  trace: Trace,
  spawn: SpawnProbe,
): Promise<RepeatedMessage[]> {
  const control = new ProbedNode(spawn)
  const flooded = new ProbedNode(spawn)
  try {
    const setup = listSetupRequests(trace, dest)
    const started = await Promise.all([control.setUp(setup), flooded.setUp(setup)])
    if (started.includes(false)) return []
    control.deliver({ src, dest, body })
    for (let copy = 0; copy < probeCopies; copy++)
      flooded.deliver({ src, dest, body: body.msg_id ? { ...body, msg_id: body.msg_id + copy } : body })
    let effects: RepeatedMessage[] = []
    let deadline = probeMs
    for (let ms = 0; ms < deadline && effects.every(isReply); ms += checkEveryMs) {
      const sentBefore = flooded.sent.length
      await sleep(checkEveryMs)
      // A slow node, or one on a busy machine, is still working through the copies.
      if (flooded.sent.length > Math.max(sentBefore, 3 * control.sent.length))
        deadline = Math.min(maxProbeMs, ms + probeMs)
      // These counts ignore the destination, which a node may pick at random.
      const afterOne = groupBy(control.sent, getContent)
      const afterMany = groupBy(flooded.sent, getContent)
      effects = candidates.filter((candidate) => {
        const baseline = afterOne.get(getContent(candidate))?.length ?? Number.POSITIVE_INFINITY
        const sent = afterMany.get(getContent(candidate)) ?? []
        const isMultiplied = sent.length >= Math.max(probeCopies, (baseline * probeCopies) / 2)
        return isMultiplied && sent.some((message) => message.dest === candidate.dest)
      })
    }
    return effects
  } finally {
    await Promise.all([control.stop(), flooded.stop()])
  }
}

function listSetupRequests({ events, plan }: Trace, node: string): Message[] {
  const types = new Set([
    'topology',
    ...plan.operations.flatMap(({ isSetup, body }) => (isSetup ? body.type : [])),
  ])
  const requests = events
    .filter((event) => event.kind === 'send')
    .filter(({ src, dest, body }) => isClient(src) && dest === node && types.has(body.type))
  const init = { type: 'init', msg_id: 1, node_id: node, node_ids: plan.nodes }
  return [{ src: harnessClientId, dest: node, body: init }, ...requests]
}

/** Sorts the fields, because a Rust `HashMap` orders them differently in each message. */
const getContent = ({ body }: Message) =>
  JSON.stringify(Object.entries(withoutIds(body)).sort(([a], [b]) => (a < b ? -1 : 1)))

/** The Go library sets `in_reply_to` to 0 if a message had no `msg_id`, and the peer handles that as a request. */
const isReply = ({ body }: Message) => Boolean(body.in_reply_to)
