import type { Run } from '../../lib/rules/checks/run.ts'
import { partition, partitionBetween } from '../../lib/rules/scenarios/partitions.ts'
import type { Node, Timer } from '../../lib/simulator/node/api.ts'
import type { Value } from '../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { installBroadcastHandlers } from './programs.ts'
import { broadcast, simulateProgram } from './run.ts'

export const twoNodePartition = partition('halves', 1000, 6000, partitionBetween(['n1'], ['n2']))

/** Broadcasts a value at n1 while it is partitioned from n2. */
export function runPartitioned(main: ProgramMain, plan: Partial<Plan> = {}): Run {
  return simulateProgram(main, {
    faults: [twoNodePartition],
    operations: [broadcast(2000, 'n1', 4711)],
    until: 14_000,
    ...plan,
  })
}

/** Sends each new value to its peers every `everyMs`, up to `maxAttempts` times. */
export function createRetryingProgram(everyMs: number, maxAttempts = Number.POSITIVE_INFINITY): ProgramMain {
  return (node: Node) => {
    installBroadcastHandlers(node, (message, src) => {
      for (const peer of node.peers) if (peer !== src) sendWithRetries(node, peer, message)
    })
  }
  function sendWithRetries(node: Node, peer: string, message: Value) {
    let sent = 0
    let timer: Timer | undefined
    const send = () => {
      if (++sent >= maxAttempts) timer?.cancel()
      node.send(peer, { type: 'broadcast', message })
    }
    send()
    if (maxAttempts > 1) timer = node.every(everyMs, send)
  }
}

/** Replies to the client only after a peer acks the value. Retries every second. */
export function blockingProgram(node: Node): void {
  const pending = new Map<Value, () => void>()
  const seen = installBroadcastHandlers(node)
  node.on('broadcast', ({ message }, request) => {
    seen.add(message)
    const replicate = () => {
      for (const peer of node.peers) node.send(peer, { type: 'store', message })
    }
    replicate()
    const timer = node.every(1000, replicate)
    pending.set(message, () => {
      timer.cancel()
      node.reply(request, { type: 'broadcast_ok' })
    })
  })
  node.on('store', ({ message }, { src }) => {
    seen.add(message)
    node.send(src, { type: 'stored', message })
  })
  node.on('stored', ({ message }) => pending.get(message)?.())
}
