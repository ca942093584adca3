import { formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward } from '#trace'
import { carriersOf } from '../checks/carriers.ts'

export const fireAndForget: Mistake = {
  slug: 'fire-and-forget',
  title: 'Each value is sent once',
  cause:
    'A value that was dropped is not sent again. Either nobody notices, or nothing is done when node.rpc throws, or node.rpc is given so much time (timeoutMs) that it throws too late, or what should repair it does not run.',
  fix: 'Remember for each neighbour what it has not confirmed, and send that again until it has, with half a second to a second between: await node.rpc tells you within its timeoutMs, or a message of your own that says what has arrived.',
  /**
   * A message with a value was dropped, its recipient never learned the value, and all that nodes ever told each other,
   * answers aside, were values, each of them once. Nodes that also compare notes have a repair, and some other fault.
   */
  evidence(run) {
    const carriers = carriersOf(run, workload)
    if (carriers.some(({ messages }) => messages.length > 1)) return undefined
    const carrying = new Set(carriers.flatMap(({ messages }) => messages))
    if (run.index.serverMessages.some((sent) => isForward(sent) && !carrying.has(sent))) return undefined
    for (const { src, dest, value, messages } of carriers) {
      const [only] = messages
      const drop = only?.drops.find(({ reason }) => reason === 'cut' || reason === 'loss')
      if (only === undefined || drop === undefined || !isForward(only)) continue
      if (run.index.replicaState.get(JSON.stringify(value))?.learned.has(dest) === true) continue
      const by = drop.reason === 'cut' ? `the partition "${drop.by}" dropped it` : 'the network lost it'
      return `${src} sent ${formatValue(value)} to ${dest} at ${formatTime(only.event.at)}; ${by}, and it was not sent again. In the whole run no node sent a value to the same node twice.`
    }
    return undefined
  },
}
