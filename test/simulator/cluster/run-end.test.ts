import { describe, expect, it, vi } from 'vitest'
import { createMemoryRecorder } from '../../../lib/simulator/cluster/recorder.ts'
import { Simulation } from '../../../lib/simulator/cluster/simulate.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { getHandlerLabel, startupLabel } from '../../../lib/simulator/trace/event.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createInProcessProgram } from '../../support/in-process-program.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, createPlan, eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'
import { throwing } from '../fixtures.ts'

const oops = new RangeError('oops')
const inThisFile = expect.stringContaining('run-end.test.ts')

describe('a run ends', () => {
  it('at the time limit', () => {
    const run = simulateProgram((node) => node.every(100, () => {}), { until: 1000 })
    expect(run.trace.end).toEqual({ kind: 'finished', at: 1000 })
  })

  it('before events scheduled exactly at the time limit', () => {
    const run = simulateProgram((node) => node.every(100, () => node.log('tick')), {
      nodes: ['n1'],
      until: 300,
    })
    expect(getLogs(run)).toEqual(['tick', 'tick'])
  })

  it('early when no events remain', () => {
    const run = simulateProgram((node) => node.after(70, () => {}), { nodes: ['n1'] })
    expect(run.trace.end).toEqual({ kind: 'finished', at: 70 })
  })

  it.each<[string, (node: Node) => void, object]>([
    [
      'a handler',
      (node) => node.on('broadcast', throwing(oops)),
      { at: 100, node: 'n2', while: getHandlerLabel('broadcast') },
    ],
    ['startup', throwing(oops), { at: 0, node: 'n1', while: startupLabel }],
    ['a timer', (node) => node.every(40, throwing(oops)), { at: 40, while: 'node.every(40, …)' }],
  ])('when %s throws, and reports the location', (_, main, expected) => {
    const { end } = simulateProgram(main, { operations: [broadcast(100, 'n2', 1)] }).trace
    expect(end).toMatchObject({ ...expected, kind: 'threw', error: 'RangeError: oops', stack: inThisFile })
  })

  it('immediately after the first exception', () => {
    const main = (node: Node) =>
      node.every(40, () => {
        node.log(node.id)
        throw new Error('tick')
      })
    expect(eventsOfKind(simulateProgram(main), 'log').map(({ text }) => text)).toEqual(['n1'])
  })

  it('when the file exports no program', () => {
    const program = {
      create: (host: Parameters<ReturnType<typeof createInProcessProgram>['create']>[0]) => ({
        ...createInProcessProgram(storeOnlyProgram).create(host),
        start: () => 'exports nothing',
      }),
    }
    const recorder = { ...createMemoryRecorder(), end: vi.fn() }
    const plan = createPlan({ operations: [request(0, 'n1', 'read')] })
    const end = new Simulation(plan, program, recorder).run()
    expect(end).toEqual({ kind: 'no-program', at: 0, detail: 'exports nothing' })
    expect(recorder.end.mock.calls).toEqual([[end]])
  })
})

describe('resource caps', () => {
  type Action = (node: Node) => void
  type Caps = NonNullable<Plan['caps']>

  /** Runs `action` on n1 at 100 ms. Nodes bounce every ping back. */
  function runCapped(action: Action, caps: Caps) {
    const main = (node: Node) => {
      node.on('go', () => action(node))
      node.on('ping', (_, { src }) => node.send(src, { type: 'ping' }))
    }
    return simulateProgram(main, { operations: [request(100, 'n1', 'go')], caps })
  }

  const repeat =
    (count: number, action: Action): Action =>
    (node) => {
      for (let done = 0; done < count; done++) action(node)
    }
  const forever = (action: Action) => repeat(Infinity, action)
  const sendNote: Action = (node) => node.send('n2', { type: 'note' })
  const sendText =
    (length: number): Action =>
    (node) =>
      node.send('n2', { type: 'note', text: 'x'.repeat(length) })

  it('interrupt an infinite send loop after recording the first message over the limit', () => {
    const { trace, index } = runCapped(forever(sendNote), { messages: 50 })
    expect(trace.end).toMatchObject({ kind: 'capped', cap: 'messages', limit: 50 })
    expect(trace.end).toMatchObject({ at: 100, node: 'n1', while: getHandlerLabel('go'), stack: inThisFile })
    expect(index.serverMessages).toHaveLength(51)
  })

  it('end the run even if the program catches the abort', () => {
    const trySend: Action = (node) => {
      try {
        sendNote(node)
      } catch {}
    }
    const run = runCapped(repeat(200, trySend), { messages: 50 })
    expect([run.trace.end.kind, run.index.serverMessages.length]).toEqual(['capped', 51])
  })

  it.each<[string, Action, Caps, object]>([
    ['events', (node) => node.send('n2', { type: 'ping' }), { events: 200 }, { limit: 200 }],
    ['timers', forever((node) => node.after(1000, () => {})), { timers: 30 }, { limit: 30, node: 'n1' }],
    ['bytes', forever(sendText(100)), { bytes: 1000 }, { limit: 1000 }],
    ['log-loop', forever((node) => node.log('again')), { logFlood: 40 }, { limit: 40 }],
    ['log-lines', (node) => void node.every(1, () => node.log('again')), { logFlood: 40 }, { limit: 40 }],
  ])('limit %s', (cap, action, caps, expected) => {
    expect(runCapped(action, caps).trace.end).toMatchObject({ kind: 'capped', cap, ...expected })
  })

  it.each<[string, Action, Caps]>([
    [
      'do not count canceled timers',
      repeat(100, (node) => node.after(1000, () => {}).cancel()),
      { timers: 30 },
    ],
    ['allow usage exactly at the limit', repeat(50, sendNote), { messages: 50 }],
  ])('%s', (_, action, caps) => {
    expect(runCapped(action, caps).trace.end.kind).toBe('finished')
  })

  it('reject an oversized message without sending it', () => {
    const run = runCapped(sendText(2000), { messageBytes: 1000 })
    expect(run.trace.end).toMatchObject({ kind: 'capped', cap: 'message-bytes', limit: 1000, node: 'n1' })
    expect(run.index.serverMessages).toEqual([])
  })

  it('truncate a long log without ending the run', () => {
    let line = 0
    const logLines = repeat(20, (node) => node.log(++line))
    const run = runCapped(logLines, { logLines: 5 })
    expect(getLogs(run)).toEqual(['1', '2', '3', '4', '5'])
    expect(run.trace.end.kind).toBe('finished')
  })
})

it('the recorder receives a heartbeat before each step, and exactly one end', () => {
  const recorder = createMemoryRecorder()
  const ends: string[] = []
  const heartbeats: string[] = []
  const plan = createPlan({ nodes: ['n1'], operations: [broadcast(100, 'n1', 1)] })
  const end = new Simulation(plan, createInProcessProgram(storeOnlyProgram), {
    ...recorder,
    end: ({ kind }) => ends.push(kind),
    heartbeat: (node, during, at) => heartbeats.push(`${at} ${node} ${during}`),
  }).run()
  expect([ends, heartbeats]).toEqual([
    [end.kind],
    [`0 n1 ${startupLabel}`, `100 n1 ${getHandlerLabel('broadcast')}`],
  ])
})
