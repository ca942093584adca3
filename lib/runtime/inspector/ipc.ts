import type { Plan } from '../../simulator/trace/plan.ts'
import type { ScriptBundle } from '../program/bundle.ts'
import type { RunnerCall } from '../sandbox/ipc.ts'

/** The input of the inspector process. */
export type InspectorJob = {
  bundle: ScriptBundle
  plan: Plan
  /** How many times a node starts or restarts during the run. */
  incarnations: number
  /** 0 picks a free port. */
  port: number
  /** Breakpoints apply only to this node, or to every node if it's undefined. */
  node: string | undefined
  /** Breakpoints apply from this simulated time on. */
  fromMs: number
  /** A call that is known never to return. */
  endlessCall: RunnerCall | undefined
}

/** Inspector process to parent, one JSON line each. */
export type InspectorMessage =
  { kind: 'waiting'; url: string; call: RunnerCall } | { kind: 'attached' } | InspectorOutcome

export type InspectorOutcome = { kind: 'finished' } | { kind: 'port-unavailable' } | { kind: 'no-such-call' }
