import type { NodeHost, NodeProgram, ProgramInstance } from '../../../lib/simulator/cluster/program.ts'
import { createMemoryRecorder } from '../../../lib/simulator/cluster/recorder.ts'
import { simulate } from '../../../lib/simulator/cluster/simulate.ts'
import type { Body, Json, Message } from '../../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation, Topology } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'

/** Simulates a flooding broadcast, to give renderer tests a real trace. */
export function floodTrace(
  topology: Topology,
  operations: PlannedOperation[],
  overrides: Partial<Plan> = {},
): Trace {
  const recorder = createMemoryRecorder()
  const plan: Plan = {
    scenario: 'drawing',
    seed: 1,
    nodes: Object.keys(topology),
    topology,
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations,
    until: 10_000,
    observe: { request: { type: 'read' }, reply: 'read_ok', field: 'messages' },
    contract: { broadcast: { message: 'value' }, topology: { topology: 'topology' }, read: {} },
    ...overrides,
  }
  const end = simulate(plan, flood, recorder)
  return { version: 1, plan, events: recorder.events, end }
}

export function broadcast(at: number, node: string, message: number | string): PlannedOperation {
  return { at, client: 'c1', node, body: { type: 'broadcast', message } }
}

export function line(length: number): Topology {
  return Object.fromEntries(
    ids(length).map((id, index) => [
      id,
      [index, index + 2].filter((n) => n >= 1 && n <= length).map((n) => `n${n}`),
    ]),
  )
}

export function ring(length: number): Topology {
  return Object.fromEntries(
    ids(length).map((id, index) => [
      id,
      [`n${((index + length - 1) % length) + 1}`, `n${((index + 1) % length) + 1}`],
    ]),
  )
}

export function grid(side: number): Topology {
  const adjacent = (index: number) => {
    const [x, y] = [index % side, Math.floor(index / side)]
    return [
      x > 0 && index - 1,
      x < side - 1 && index + 1,
      y > 0 && index - side,
      y < side - 1 && index + side,
    ]
  }
  return Object.fromEntries(
    ids(side * side).map((id, index) => [
      id,
      adjacent(index)
        .filter((neighbor) => neighbor !== false)
        .map((neighbor) => `n${neighbor + 1}`),
    ]),
  )
}

function ids(length: number): string[] {
  return Array.from({ length }, (_, index) => `n${index + 1}`)
}

const flood: NodeProgram = { create: (host) => new Flood(host) }

class Flood implements ProgramInstance {
  readonly #host: NodeHost
  readonly #seen = new Set<unknown>()
  #neighbors: string[] = []

  constructor(host: NodeHost) {
    this.#host = host
  }

  receive({ src, body }: Message): void {
    if (body.type === 'topology') this.#neighbors = (body.topology as Topology)[this.#host.id] ?? []
    if (body.type === 'broadcast' && !this.#seen.has(body.message)) {
      this.#seen.add(body.message)
      for (const neighbor of this.#neighbors) {
        if (neighbor !== src) this.#send(neighbor, { type: 'broadcast', message: body.message })
      }
    }
    if (body.msg_id !== undefined) this.#send(src, { type: `${body.type}_ok` }, body.msg_id)
  }

  query(_requests: readonly Body[], reply: (index: number, body: Body) => void): void {
    reply(0, { type: 'read_ok', messages: [...this.#seen] as Json[] })
  }

  #send(dest: string, body: Body, inReplyTo?: number): void {
    this.#host.send(dest, body, 0, undefined, inReplyTo)
  }

  start(): undefined {}

  fireTimer(): void {}

  drainMicrotasks(): void {}

  captureStack(): string {
    return ''
  }
}
