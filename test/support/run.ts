import type { Run } from '../../lib/grading/checks/run.ts'
import type { SetWorkload } from '../../lib/grading/checks/values/set-workload.ts'
import { createMemoryRecorder } from '../../lib/simulator/cluster/recorder.ts'
import { simulate } from '../../lib/simulator/cluster/simulate.ts'
import type { EventOf, TraceEventKind } from '../../lib/simulator/trace/event.ts'
import type { Plan, PlannedOperation } from '../../lib/simulator/trace/plan.ts'
import { indexTrace } from '../../lib/simulator/trace/trace-index.ts'
import { createInProcessProgram, type ProgramMain } from './in-process-program.ts'

/** How values enter and are read in the runs that tests judge. */
export const workload: SetWorkload = { write: 'broadcast', field: 'message', read: 'read', list: 'messages' }

/** Runs a program on the simulator: two nodes, 10 ms apart, watched by their `read`, unless the plan says otherwise. */
export function simulateProgram(main: ProgramMain, changes: Partial<Plan> = {}): Run {
  return runPlan(main, createPlan(changes))
}

export function runPlan(main: ProgramMain, plan: Plan): Run {
  const recorder = createMemoryRecorder()
  const end = simulate(plan, createInProcessProgram(main), recorder)
  const trace = { version: 1 as const, plan, events: recorder.events, end }
  return { trace, index: indexTrace(trace) }
}

export function createPlan(changes: Partial<Plan> = {}): Plan {
  return {
    scenario: 'test',
    seed: 1,
    nodes: changes.topology === undefined ? ['n1', 'n2'] : Object.keys(changes.topology),
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations: [],
    until: 10_000,
    observe: { request: { type: 'read' }, reply: 'read_ok', field: 'messages' },
    contract: { topology: { topology: 'topology' }, broadcast: { message: 'value' }, read: {} },
    ...changes,
  }
}

export function broadcast(
  at: number,
  node: string,
  message: number | string,
  client = 'c1',
): PlannedOperation {
  return { at, client, node, body: { type: 'broadcast', message } }
}

export function read(at: number, node: string, client = 'c2'): PlannedOperation {
  return { at, client, node, body: { type: 'read' } }
}

/** A request whose type is all there is to it. */
export function request(at: number, node: string, type: string, client = 'c1'): PlannedOperation {
  return { at, client, node, body: { type } }
}

export function eventsOfKind<K extends TraceEventKind>({ trace }: Run, kind: K): EventOf<K>[] {
  return trace.events.filter((event): event is EventOf<K> => event.kind === kind)
}

/** When each message of this type between two nodes was delivered, in milliseconds. */
export function deliveryTimes(ran: Run, src: string, dest: string): number[] {
  return eventsOfKind(ran, 'deliver')
    .filter((event) => event.src === src && event.dest === dest)
    .map(({ at }) => at)
}

/** What a node logged: the way for a program under test to tell what it saw. */
export function getLogs(ran: Run, node = 'n1'): string[] {
  return eventsOfKind(ran, 'log')
    .filter((event) => event.node === node)
    .map(({ text }) => text)
}
