import {
  activePartitionAt,
  findEventualReply,
  findPartitions,
  formatList,
  formatTime,
  formatValue,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue, type Operation } from '#trace'

export const blocksUntilAcked: Mistake = {
  slug: 'blocks-until-acked',
  title: 'The client waits for the other side',
  cause:
    'The handler of "broadcast" waits until every neighbour has confirmed the value, and during a partition some cannot.',
  fix: 'Answer the client as soon as the value is stored here. Spreading it goes on in the background: do not await it in the handler.',
  /**
   * While a partition stood a node sent a client's value into it and did not answer the client until later or at all,
   * though it does answer such requests where nothing is cut off.
   */
  evidence(run) {
    const cuts = findPartitions(run)
    const writes = run.index.operations.filter(({ request }) => request.type === workload.write)
    for (const write of writes) {
      const { node, client, request, invokedAt } = write
      if (activePartitionAt(cuts, invokedAt) === undefined || isPrompt(write)) continue
      const value = request[workload.field] ?? null
      const cutOff = run.index.serverMessages.filter(
        ({ event, drops }) =>
          event.src === node &&
          event.at >= invokedAt &&
          containsValue(event.body, value as number | string) &&
          drops.some(({ reason }) => reason === 'cut'),
      )
      if (cutOff.length === 0) continue
      const answer = findEventualReply(write)
      if (answer === undefined && !writes.some(isPrompt)) continue
      const when = answer === undefined ? 'never' : `only at ${formatTime(answer.at)}`
      const unheard = formatList([...new Set(cutOff.map(({ event }) => event.dest))])
      return `${client} sent ${node} ${formatValue(value)} at ${formatTime(invokedAt)}; ${node} passed it on to ${unheard}, behind the partition, and answered ${client} ${when}.`
    }
    return undefined
  },
}

/** Slower than any node that answers before it has heard from others, with time to spare for timers of its own. */
const promptMs = 500

function isPrompt({ reply, invokedAt }: Operation): boolean {
  return reply !== undefined && reply.body.type !== 'error' && reply.at - invokedAt <= promptMs
}
