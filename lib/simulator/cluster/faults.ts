import type { Fault } from '../trace/plan.ts'
import type { CrashAfterSend } from './crash-after-send.ts'
import type { MessageFault } from './deliveries.ts'
import type { SimNetwork } from './network.ts'
import type { SimNode } from './node.ts'
import type { UntimedEvent } from './recorder.ts'

export type FaultContext = {
  network: SimNetwork
  crashAfterSend: CrashAfterSend
  node(id: string): SimNode
  record(event: UntimedEvent): void
  restart(node: SimNode): void
  applyMessageFault(fault: MessageFault): void
}

/** `begin` is like `scheduleAt`, but at time 0 it acts before the nodes start. */
type FaultClock = Record<'begin' | 'scheduleAt', (ms: number, action: () => void) => void>

export function scheduleFault(fault: Fault, context: FaultContext, { begin, scheduleAt }: FaultClock): void {
  const { network, record } = context
  switch (fault.kind) {
    case 'partition':
      begin(fault.from, () => {
        network.changePartition('partition', fault.name, fault.links)
        record({ kind: 'partition', name: fault.name, links: fault.links })
      })
      scheduleAt(fault.to, () => {
        network.changePartition('heal', fault.name, fault.links)
        record({ kind: 'heal', name: fault.name })
      })
      return
    case 'loss':
      begin(fault.from, () => network.addLoss(fault.probability))
      scheduleAt(fault.to, () => network.removeLoss(fault.probability))
      return
    case 'latency':
      begin(fault.from, () => network.addLatency(fault))
      scheduleAt(fault.to, () => network.removeLatency(fault))
      return
    case 'drop-message':
    case 'duplicate-message':
      scheduleAt(fault.at, () => context.applyMessageFault(fault))
      return
    case 'crash':
      scheduleAt(fault.at, () => {
        record({ kind: 'crash', node: fault.node })
        context.node(fault.node).crash()
      })
      if (fault.restartAt !== undefined)
        scheduleAt(fault.restartAt, () => context.restart(context.node(fault.node)))
      return
    case 'crash-after-sending':
      begin(fault.from, () => context.crashAfterSend.arm(fault.node, fault.type))
      return
    case 'pause':
      scheduleAt(fault.from, () => {
        context.node(fault.node).pause()
        record({ kind: 'pause', node: fault.node })
      })
      scheduleAt(fault.to, () => {
        record({ kind: 'resume', node: fault.node })
        context.node(fault.node).resume()
      })
      return
    case 'clock-step':
      scheduleAt(fault.at, () => {
        context.node(fault.node).stepClock(fault.stepMs)
        record({ kind: 'clock', node: fault.node, stepMs: fault.stepMs })
      })
      return
  }
}
