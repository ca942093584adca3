import { createLiveViewer } from '../../../lib/render/viewer/live-viewer.ts'
import {
  advancePlan,
  applyAction,
  type LiveAction,
  startLivePlan,
} from '../../../lib/rules/scenarios/live-plan.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import type { ProgramMain } from '../../support/in-process-program.ts'
import { createPlan, runPlan } from '../../support/run.ts'
import { allNeighbors, createForwardingProgram } from '../../support/tree-programs.ts'
import { line } from '../flood.ts'

export const flood = createForwardingProgram(allNeighbors)
export const floodSetup = createPlan({ topology: line(3), latency: { kind: 'constant', ms: 100 } })

/** A number advances the clock. */
type Script = (LiveAction | number)[]

export function play(main: ProgramMain, setup: Plan, script: Script): Trace {
  const plan = script.reduce<Plan>(
    (current, step) => (typeof step === 'number' ? advancePlan(current, step) : applyAction(current, step)),
    startLivePlan(setup),
  )
  return runPlan(main, plan).trace
}

export const open = (trace: Trace) => createLiveViewer(trace, trace.plan.until)
export const openFlood = (...script: Script) => open(play(flood, floodSetup, script))
export const broadcast = (node: string, message: number): LiveAction => ({
  kind: 'request',
  node,
  body: { type: 'broadcast', message },
  timeoutMs: 1000,
})
