import type { Fault, Plan } from '../trace/plan.ts'
import type { CrashAfterSend } from './crash-after-send.ts'
import type { SimNetwork } from './network.ts'
import type { SimNode } from './node.ts'
import type { UntimedEvent } from './recorder.ts'

export type FaultContext = {
  network: SimNetwork
  crashAfterSend: CrashAfterSend
  node(id: string): SimNode
  scheduleAt(ms: number, action: () => void): void
  record(event: UntimedEvent): void
  restart(node: SimNode): void
}

/** Call this before scheduling anything else, so that faults precede other events with the same timestamp. */
export function scheduleFaults(plan: Plan, context: FaultContext): void {
  for (const fault of plan.faults) scheduleFault(fault, context)
}

function scheduleFault(fault: Fault, context: FaultContext): void {
  const { scheduleAt, network, record } = context
  // Faults at time 0 apply immediately, so they also affect messages sent during startup.
  const begin = (ms: number, action: () => void) => (ms <= 0 ? action() : scheduleAt(ms, action))
  switch (fault.kind) {
    case 'partition':
      begin(fault.from, () => {
        network.partition(fault.name, fault.links)
        record({ kind: 'cut', name: fault.name, links: fault.links })
      })
      scheduleAt(fault.to, () => {
        network.heal(fault.name, fault.links)
        record({ kind: 'heal', name: fault.name })
      })
      return
    case 'loss':
      begin(fault.from, () => network.addLoss(fault.probability))
      scheduleAt(fault.to, () => network.removeLoss(fault.probability))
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
