import { valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Run } from '../run.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** A node's request to another one, from its sending to the answer's arrival, and the values in it. */
type Wait = { asked: EventOf<'send'>; answered: EventOf<'deliver'>; keys: ReadonlySet<string> }

/**
 * A queue that is emptied when an answer comes loses what was put into it meanwhile. So it is only where every value
 * that came in such a time was never sent, and another one, which came at another time, was.
 */
export function matchArrivedDuringRpc({ run, value, from, to }: PropagationStall): StallPattern | undefined {
  const waits = waitsOf(run, from, to)
  if (waits.length === 0) return undefined
  const sent = new Set(
    getOutgoingGossip(run, from).flatMap(({ event, keys }) => (event.dest === to ? [...keys] : [])),
  )
  const key = valueKey(value)
  const wait = waitAt(waits, key, run.index.replicaState.get(key)?.learned.get(from))
  if (wait === undefined) return undefined
  const [meanwhile, otherwise] = [new Set<string>(), new Set<string>()]
  for (const [key, { learned }] of run.index.replicaState)
    if (learned.has(from))
      (waitAt(waits, key, learned.get(from)) === undefined ? otherwise : meanwhile).add(key)
  if ([...meanwhile].some((key) => sent.has(key)) || ![...otherwise].some((key) => sent.has(key)))
    return undefined
  const { asked, answered } = wait
  return {
    kind: 'came-while-waiting',
    request: asked.body.type,
    requestedAt: asked.at,
    repliedAt: answered.at,
  }
}

/** What a node learns in a step is seen after that step's messages, so a request may hold what seems to come later. */
function waitAt(waits: readonly Wait[], key: string, learn: EventOf<'learn'> | undefined): Wait | undefined {
  return waits.find(
    ({ asked, answered, keys }) =>
      learn !== undefined && asked.id < learn.id && learn.id < answered.id && !keys.has(key),
  )
}

function waitsOf(run: Run, from: string, to: string): Wait[] {
  return getOutgoingGossip(run, from).flatMap(({ event, keys }) => {
    const [answered] = run.index.sent[event.message]?.reply?.deliveries ?? []
    return event.dest === to && answered !== undefined ? [{ asked: event, answered, keys }] : []
  })
}
