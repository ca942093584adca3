import { isForward } from '../../../simulator/trace/trace-index.ts'
import { formatOccurrences, formatTime, formatType } from '../format.ts'
import type { Run } from '../run.ts'

/** So often it is no chance that a node turned to the next peer when another's answer had come. */
const enough = 5

/** A node never asked two peers at once, and turned to the next one whenever the one before had answered. */
export function detectSequentialRpcs({ trace, index }: Run): string | undefined {
  for (const node of trace.plan.nodes) {
    const asked = index.serverMessages.filter((sent) => sent.event.src === node && isForward(sent))
    // Two that left in one step did not wait for each other.
    if (new Set(asked.map(({ event }) => event.cause)).size < asked.length) continue
    const turns = asked.flatMap(({ event }) => {
      const trigger = trace.events[event.cause ?? -1]
      if (trigger?.kind !== 'deliver' || trigger.src === event.dest) return []
      return index.sent[trigger.message]?.isReply ? [{ event, before: trigger.src }] : []
    })
    const [first] = turns
    if (first === undefined || turns.length < enough) continue
    const { event, before } = first
    return `${node} never sent to two nodes at once. At ${formatTime(event.at)} the answer of ${before} came, and only then ${node} sent ${event.dest} ${formatType(event.body.type)}; so it went ${formatOccurrences(turns.length)}.`
  }
  return undefined
}

/** What tasks say of it that ask for rounds. */
export const sequentialRpcsMistake = {
  slug: 'awaits-each-peer',
  title: 'A round waits for each answer',
  cause:
    'The peers of a round are asked one after the other, with an await between them. Where a message is lost, the rest of the round waits a second, until the request gives up.',
  fix: 'Send to all peers of a round at once, without an await: node.rpc(…).then(…, () => {}) for each of them, or node.send where you need no answer.',
  evidence: detectSequentialRpcs,
}
