import { formatTime, type Mistake, type Run } from '#checks'
import { findStoreWrites, type Json, type StoreWrite, type TracePoint } from '#trace'
import { requests } from '../bounds.ts'
import { Holdings, showHeld } from '../checks/holdings.ts'
import { holdsValue } from '../checks/replicas.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'What arrives last wins',
  cause:
    'A node takes over whatever it is told, or whatever it is told of the same time. Messages overtake each other, so which of two writes wins differs from node to node and from moment to moment.',
  fix: 'Compare before you take over: the later time wins, of equal times the larger node id, and of two writes of one node at one time the second: number them. Take over only what wins.',
  supersedes: ['tie-keeps-own', 'never-converges'],
  /**
   * Of two values of a key one node replaced the first by the second, and a node, perhaps the same, the second by the
   * first, each time because a node told it. (A client's write replaces whatever its node holds.)
   */
  evidence(run) {
    const writes = findStoreWrites(run.index, requests)
    const holdings = new Holdings(run)
    const replaced = new Map<string, { node: string; at: number }>()
    for (const node of run.trace.plan.nodes) {
      for (const key of holdings.keys) {
        for (const [index, { text, from }] of holdings.of(node, key).entries()) {
          const before = holdings.of(node, key)[index - 1]
          if (before === undefined || before.text === text) continue
          if (!wasTold(run, writes, node, text, from)) continue
          const back = replaced.get(`${text} > ${before.text}`)
          if (back !== undefined) {
            return `${back.node} replaced ${showHeld(text)} by ${showHeld(before.text)} at ${formatTime(back.at)}, and ${node} replaced ${showHeld(before.text)} by ${showHeld(text)} at ${formatTime(from.at)}: of two writes now the one wins, now the other.`
          }
          replaced.set(`${before.text} > ${text}`, { node, at: from.at })
        }
      }
    }
    return undefined
  },
}

/** Whether another node's message that came at this very moment says what the node came to hold. */
function wasTold(
  { index }: Run,
  writes: readonly StoreWrite[],
  node: string,
  text: string,
  { at }: TracePoint,
): boolean {
  const write = writes.find((one) => one.text === text)
  return index.serverMessages.some(
    ({ event, deliveries }) =>
      event.dest === node &&
      deliveries.some((delivery) => delivery.at === at) &&
      write !== undefined &&
      holdsValue(event.body as Json, write.value),
  )
}
