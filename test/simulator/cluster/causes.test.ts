import { describe, expect, it } from 'vitest'
import type { Run } from '../../../lib/rules/checks/run.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { isClient } from '../../../lib/simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../lib/simulator/trace/event.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { containsValue } from '../../../lib/simulator/trace/trace-index.ts'
import { installBroadcastHandlers, sendOnceProgram } from '../../support/programs.ts'
import { broadcast, eventsOfKind, getLogs, read, request, simulateProgram } from '../../support/run.ts'
import { allNeighbors, createForwardingProgram } from '../../support/tree-programs.ts'

const faultyPlan: Partial<Plan> = {
  topology: { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] },
  loss: 0.2,
  duplicate: 0.3,
  faults: [
    { kind: 'crash', node: 'n2', at: 500, restartAt: 600 },
    { kind: 'partition', name: 'split', from: 300, to: 400, links: [{ from: ['n1'], to: ['n2'] }] },
    { kind: 'pause', node: 'n3', from: 150, to: 250 },
  ],
  operations: [broadcast(100, 'n1', 42), broadcast(320, 'n3', 'x', 'c2'), read(700, 'n2')],
  until: 1000,
}

/** Pushes all values to every peer every 50 ms, and logs new values. */
function pushGossip(node: Node): void {
  const seen = installBroadcastHandlers(node, (message) => node.log(`new ${message}`))
  node.every(50, () => {
    for (const message of seen) for (const peer of node.peers) node.send(peer, { type: 'broadcast', message })
  })
}

const gossipRun = simulateProgram(pushGossip, faultyPlan)

describe('trace events', () => {
  it('use their index as their ID', () => {
    expect(gossipRun.trace.events.map(({ id }) => id)).toEqual(
      gossipRun.trace.events.map((_, index) => index),
    )
  })

  it('are ordered by time', () => {
    const times = gossipRun.trace.events.map(({ at }) => at)
    expect(times).toEqual(times.toSorted((a, b) => a - b))
  })

  it('follow their causes', () => {
    expect(gossipRun.trace.events.filter(({ id, cause = -1 }) => cause >= id)).toEqual([])
  })

  it('lack a cause only if they come from the plan', () => {
    const roots = gossipRun.trace.events.filter(({ cause }) => cause === undefined)
    const planned = ['start', 'crash', 'pause', 'resume', 'clock', 'partition', 'heal', 'timeout']
    const others = roots.filter(({ kind }) => !planned.includes(kind))
    expect(others.length).toBeGreaterThan(0)
    expect(others.every((event) => event.kind === 'send' && event.src.startsWith('c'))).toBe(true)
  })
})

describe('a causal chain', () => {
  it('links a flooded value to its client request', () => {
    const flood = simulateProgram(sendOnceProgram, { ...faultyPlan, nodes: ['n1', 'n2', 'n3', 'n4', 'n5'] })
    const learns = eventsOfKind(flood, 'learn')
    expect(learns.length).toBeGreaterThan(5)
    for (const learn of learns) {
      const client = flood.index.operations.find(({ request: { message } }) => message === learn.value)
      expect(getCausalChain(flood, learn).at(-1)).toBe(client?.sent.event)
    }
  })

  it('links a gossiped value to a message from a sender that had it', () => {
    const learns = eventsOfKind(gossipRun, 'learn')
    const hops = learns.map((learn) => {
      const delivery = gossipRun.trace.events[learn.cause ?? -1] as EventOf<'deliver'>
      const senderHadValue = learns.some(
        ({ id, node, value }) => id < learn.id && node === delivery.src && value === learn.value,
      )
      return (
        containsValue(gossipRun.index.sent[delivery.message]?.event.body, learn.value) &&
        (senderHadValue || isClient(delivery.src))
      )
    })
    expect([hops.length > 5, hops.every((hop) => hop)]).toEqual([true, true])
  })

  it('includes every hop', () => {
    const run = simulateProgram(createForwardingProgram(allNeighbors), {
      topology: { n1: ['n2'], n2: ['n3'], n3: [] },
      operations: [broadcast(100, 'n1', 42)],
    })
    const learn = eventsOfKind(run, 'learn').find(({ node }) => node === 'n3')
    expect(
      getCausalChain(run, learn).map((event) => `${event.at} ${event.kind} ${formatLocation(event)}`),
    ).toEqual([
      '120 learn n3',
      '120 deliver n2>n3',
      '110 send n2>n3',
      '110 deliver n1>n2',
      '100 send n1>n2',
      '100 deliver c1>n1',
      '100 send c1>n1',
    ])
  })

  it('passes through a timer to the event that set it', () => {
    const main = (node: Node) =>
      node.on('go', () => {
        node.after(70, () => node.send('n2', { type: 'note' }))
      })
    const run = simulateProgram(main, { operations: [request(100, 'n1', 'go')] })
    const [sent] = run.index.serverMessages
    expect(formatCausalChain(run, sent?.event)).toEqual(['170 send', '170 timer', '100 deliver', '100 send'])
  })

  it('links a reply to its request', () => {
    const run = simulateProgram(sendOnceProgram, { operations: [read(50, 'n1')] })
    const reply = eventsOfKind(run, 'send').find(({ dest }) => dest === 'c2')
    expect(getCausalChain(run, reply).map(({ kind }) => kind)).toEqual(['send', 'deliver', 'send'])
  })

  it('links a drop to its send', () => {
    const [drop] = eventsOfKind(gossipRun, 'drop')
    expect(getCausalChain(gossipRun, drop)[1]).toMatchObject({
      kind: 'send',
      message: drop?.message,
    })
  })
})

describe('a timer tick', () => {
  it('is recorded only if it has an effect', () => {
    const main = (node: Node) => {
      let ticks = 0
      node.every(100, () => {
        if (++ticks % 3 === 0) node.log(`tick ${ticks}`)
      })
    }
    const run = simulateProgram(main, { nodes: ['n1'], until: 1000 })
    expect(getLogs(run)).toEqual(['tick 3', 'tick 6', 'tick 9'])
    expect(eventsOfKind(run, 'timer').map(({ at }) => at)).toEqual([300, 600, 900])
  })

  it('is omitted from the causal chain if it only sets another timer', () => {
    const main = (node: Node) => {
      const tick = (remaining: number) => {
        if (remaining === 0) node.log('done')
        else node.after(10, () => tick(remaining - 1))
      }
      node.on('go', () => tick(5))
    }
    const run = simulateProgram(main, { nodes: ['n1'], operations: [request(100, 'n1', 'go')] })
    const [log] = eventsOfKind(run, 'log')
    expect(formatCausalChain(run, log)).toEqual(['150 log', '150 timer', '100 deliver', '100 send'])
  })

  it('is recorded if the node learns a value', () => {
    const main = (node: Node) => {
      const values: number[] = []
      node.after(70, () => void values.push(7))
      node.on('read', () => ({ type: 'read_ok', messages: values }))
    }
    const run = simulateProgram(main, { nodes: ['n1'] })
    const [learn] = eventsOfKind(run, 'learn')
    expect(eventsOfKind(run, 'learn')).toMatchObject([{ at: 70, value: 7 }])
    expect(run.trace.events[learn?.cause ?? -1]).toMatchObject({ kind: 'timer', at: 70, node: 'n1' })
  })

  it('is the cause of the timers it sets, if it is recorded', () => {
    const main = (node: Node) => {
      node.after(10, () => {
        node.after(10, () => node.log('second'))
        node.log('first')
      })
    }
    const run = simulateProgram(main, { nodes: ['n1'] })
    const second = eventsOfKind(run, 'log').at(-1)
    expect(formatCausalChain(run, second)).toEqual(['20 log', '20 timer', '10 timer', '0 start'])
  })
})

/** Returns an event followed by its chain of causes. */
function getCausalChain({ trace }: Run, from: TraceEvent | undefined): TraceEvent[] {
  const path: TraceEvent[] = []
  let event = from
  while (event !== undefined) {
    path.push(event)
    event = event.cause === undefined ? undefined : trace.events[event.cause]
  }
  return path
}

function formatCausalChain(run: Run, from: TraceEvent | undefined): string[] {
  return getCausalChain(run, from).map(({ at, kind }) => `${at} ${kind}`)
}

function formatLocation(event: TraceEvent): string {
  if ('src' in event) return `${event.src}>${event.dest}`
  return 'node' in event ? event.node : ''
}
