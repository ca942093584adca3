import type { Fault, Plan } from '../trace/plan.ts'
import type { CrashAfterSend } from './crash-after-send.ts'
import type { SimNetwork } from './network.ts'
import type { SimNode } from './node.ts'
import type { UntimedEvent } from './recorder.ts'

/** What a fault may do to the simulation. */
export type FaultContext = {
  network: SimNetwork
  crashAfterSend: CrashAfterSend
  node(id: string): SimNode
  scheduleAt(ms: number, act: () => void): void
  record(event: UntimedEvent): void
  restart(node: SimNode): void
}

/** Puts a plan's faults on the schedule, before anything else happens. Windows are half-open: what ends at 2,000 no longer holds at 2,000. */
export function scheduleFaults(plan: Plan, world: FaultContext): void {
  for (const fault of plan.faults) scheduleFault(fault, world)
}

function scheduleFault(fault: Fault, world: FaultContext): void {
  const { scheduleAt, network, record } = world
  // A network that is broken from the beginning is so before the first program starts.
  const begin = (ms: number, act: () => void) => (ms <= 0 ? act() : scheduleAt(ms, act))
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
        world.node(fault.node).crash()
      })
      if (fault.restartAt !== undefined)
        scheduleAt(fault.restartAt, () => world.restart(world.node(fault.node)))
      return
    case 'crash-after-sending':
      begin(fault.from, () => world.crashAfterSend.arm(fault.node, fault.type))
      return
    case 'pause':
      scheduleAt(fault.from, () => {
        world.node(fault.node).pause()
        record({ kind: 'pause', node: fault.node })
      })
      scheduleAt(fault.to, () => {
        record({ kind: 'resume', node: fault.node })
        world.node(fault.node).resume()
      })
      return
    case 'clock-step':
      scheduleAt(fault.at, () => {
        world.node(fault.node).stepClock(fault.stepMs)
        record({ kind: 'clock', node: fault.node, stepMs: fault.stepMs })
      })
      return
  }
}
