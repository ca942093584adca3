import { Run } from '../../lib/rules/checks/run.ts'
import { broadcastWorkload } from '../../lib/rules/checks/values/set-workload.ts'
import { createMemoryRecorder } from '../../lib/simulator/cluster/recorder.ts'
import { Simulation } from '../../lib/simulator/cluster/simulate.ts'
import type { EventOf, TraceEventKind } from '../../lib/simulator/trace/event.ts'
import type { Plan, PlannedOperation } from '../../lib/simulator/trace/plan.ts'
import type { SetWorkload } from '../../lib/simulator/trace/replica-spec.ts'
import { createInProcessProgram, type ProgramMain } from './in-process-program.ts'

export const workload: SetWorkload = {
  writeType: 'broadcast',
  valueField: 'message',
  readType: 'read',
  valuesField: 'messages',
}

/** Defaults to two nodes with 10 ms of latency, observed through `read`. */
export function simulateProgram(main: ProgramMain, overrides: Partial<Plan> = {}): Run {
  return runPlan(main, createPlan(overrides))
}

export function runPlan(main: ProgramMain, plan: Plan): Run {
  const recorder = createMemoryRecorder()
  const end = new Simulation(plan, createInProcessProgram(main), recorder).run()
  const { events, logCut } = recorder
  const trace = { version: 1 as const, plan, events, end, ...(logCut && { logCut }) }
  return new Run(trace)
}

export function createPlan(overrides: Partial<Plan> = {}): Plan {
  return {
    scenario: 'test',
    seed: 1,
    nodes: overrides.topology === undefined ? ['n1', 'n2'] : Object.keys(overrides.topology),
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations: [],
    until: 10_000,
    observe: { request: { type: 'read' }, reply: 'read_ok', field: 'messages' },
    replicas: { kind: 'value-set', workload: broadcastWorkload },
    contract: { topology: { topology: 'topology' }, broadcast: { message: 'value' }, read: {} },
    ...overrides,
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

export function request(at: number, node: string, type: string, client = 'c1'): PlannedOperation {
  return { at, client, node, body: { type } }
}

export function eventsOfKind<K extends TraceEventKind>({ trace }: Run, kind: K): EventOf<K>[] {
  return trace.events.filter((event): event is EventOf<K> => event.kind === kind)
}

export function deliveryTimes(run: Run, src: string, dest: string): number[] {
  return eventsOfKind(run, 'deliver')
    .filter((event) => event.src === src && event.dest === dest)
    .map(({ at }) => at)
}

export function getLogs(run: Run, node = 'n1'): string[] {
  return eventsOfKind(run, 'log')
    .filter((event) => event.node === node)
    .map(({ text }) => text)
}
