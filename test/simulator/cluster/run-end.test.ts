import { describe, expect, it } from 'vitest'
import { createMemoryRecorder } from '../../../lib/simulator/cluster/recorder.ts'
import { simulate } from '../../../lib/simulator/cluster/simulate.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { getHandlerLabel, startupLabel } from '../../../lib/simulator/trace/event.ts'
import { createInProcessProgram } from '../../support/in-process-program.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, createPlan, eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'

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

  it('when a handler throws, and reports the location', () => {
    const main = (node: Node) =>
      node.on('broadcast', () => {
        throw new RangeError('oops')
      })
    const { end } = simulateProgram(main, { operations: [broadcast(100, 'n2', 1)] }).trace
    expect(end).toMatchObject({ kind: 'threw', at: 100, node: 'n2', while: getHandlerLabel('broadcast') })
    expect(end).toMatchObject({
      error: 'RangeError: oops',
      stack: expect.stringContaining('run-end.test.ts'),
    })
  })

  it('when startup throws', () => {
    const main = () => {
      throw new Error('oops')
    }
    expect(simulateProgram(main).trace.end).toMatchObject({
      kind: 'threw',
      at: 0,
      node: 'n1',
      while: startupLabel,
    })
  })

  it('when a timer throws', () => {
    const main = (node: Node) =>
      node.every(40, () => {
        throw new Error('tick')
      })
    expect(simulateProgram(main).trace.end).toMatchObject({
      kind: 'threw',
      at: 40,
      while: 'node.every(40, …)',
    })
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
    const recorder = createMemoryRecorder()
    const end = simulate(createPlan({ operations: [request(0, 'n1', 'read')] }), program, recorder)
    expect([end, recorder.runEnd]).toEqual([{ kind: 'no-program', at: 0, detail: 'exports nothing' }, end])
  })
})

describe('resource caps', () => {
  const getRunEnd = (
    main: (node: Node) => void,
    caps: NonNullable<Parameters<typeof simulateProgram>[1]>['caps'],
  ) =>
    simulateProgram(main, { operations: [request(100, 'n1', 'go')], ...(caps === undefined ? {} : { caps }) })
      .trace.end

  const onGo = (action: (node: Node) => void) => (node: Node) => node.on('go', () => action(node))
  const forever = (action: () => void) => {
    for (;;) action()
  }

  it('interrupt an infinite send loop', () => {
    const end = getRunEnd(
      onGo((node) => forever(() => node.send('n2', { type: 'note' }))),
      { messages: 50 },
    )
    expect(end).toMatchObject({
      kind: 'capped',
      at: 100,
      cap: 'messages',
      limit: 50,
      node: 'n1',
      while: getHandlerLabel('go'),
      stack: expect.stringContaining('run-end.test.ts'),
    })
  })

  it('record the first message over the limit', () => {
    const run = simulateProgram(
      onGo((node) => forever(() => node.send('n2', { type: 'note' }))),
      { operations: [request(100, 'n1', 'go')], caps: { messages: 50 } },
    )
    expect(run.index.serverMessages).toHaveLength(51)
  })

  it('end the run even if the program catches the abort', () => {
    const main = onGo((node) => {
      for (let tries = 0; tries < 200; tries++) {
        try {
          node.send('n2', { type: 'note' })
        } catch {}
      }
    })
    const run = simulateProgram(main, { operations: [request(100, 'n1', 'go')], caps: { messages: 50 } })
    expect([run.trace.end.kind, run.index.serverMessages.length]).toEqual(['capped', 51])
  })

  it('stop an endless message exchange', () => {
    const main = (node: Node) => {
      node.on('go', () => node.send('n2', { type: 'ping' }))
      node.on('ping', (_, { src }) => node.send(src, { type: 'ping' }))
    }
    expect(getRunEnd(main, { events: 200 })).toMatchObject({ kind: 'capped', cap: 'events', limit: 200 })
  })

  it('limit pending timers per node', () => {
    const end = getRunEnd(
      onGo((node) => forever(() => node.after(1000, () => {}))),
      { timers: 30 },
    )
    expect(end).toMatchObject({ kind: 'capped', cap: 'timers', limit: 30, node: 'n1' })
  })

  it('do not count canceled timers', () => {
    const main = onGo((node) => {
      for (let count = 0; count < 100; count++) node.after(1000, () => {}).cancel()
    })
    expect(getRunEnd(main, { timers: 30 }).kind).toBe('finished')
  })

  it('limit the total bytes sent', () => {
    const end = getRunEnd(
      onGo((node) => forever(() => node.send('n2', { type: 'note', text: 'x'.repeat(100) }))),
      { bytes: 1000 },
    )
    expect(end).toMatchObject({ kind: 'capped', cap: 'bytes', limit: 1000 })
  })

  it('reject an oversized message without sending it', () => {
    const run = simulateProgram(
      onGo((node) => node.send('n2', { type: 'note', text: 'x'.repeat(2000) })),
      { operations: [request(100, 'n1', 'go')], caps: { messageBytes: 1000 } },
    )
    expect(run.trace.end).toMatchObject({ kind: 'capped', cap: 'message-bytes', limit: 1000, node: 'n1' })
    expect(run.index.serverMessages).toEqual([])
  })

  it('stop a log flood', () => {
    const end = getRunEnd(
      onGo((node) => forever(() => node.log('again'))),
      { logFlood: 40 },
    )
    expect(end).toMatchObject({ kind: 'capped', cap: 'log-lines', limit: 40 })
  })

  it('truncate a long log without ending the run', () => {
    const run = simulateProgram(
      onGo((node) => {
        for (let line = 1; line <= 20; line++) node.log(line)
      }),
      { operations: [request(100, 'n1', 'go')], caps: { logLines: 5 } },
    )
    expect(getLogs(run)).toEqual(['1', '2', '3', '4', '5'])
    expect(run.trace.end.kind).toBe('finished')
  })

  it('allow usage exactly at the limit', () => {
    const main = onGo((node) => {
      for (let count = 0; count < 50; count++) node.send('n2', { type: 'note' })
    })
    expect(getRunEnd(main, { messages: 50 }).kind).toBe('finished')
  })
})

it('the recorder receives a heartbeat before each step, and exactly one end', () => {
  const recorder = createMemoryRecorder()
  const ends: string[] = []
  const heartbeats: string[] = []
  const plan = createPlan({ nodes: ['n1'], operations: [broadcast(100, 'n1', 1)] })
  const end = simulate(plan, createInProcessProgram(storeOnlyProgram), {
    ...recorder,
    end: ({ kind }) => ends.push(kind),
    heartbeat: (node, during, at) => heartbeats.push(`${at} ${node} ${during}`),
  })
  expect([ends, heartbeats]).toEqual([
    [end.kind],
    [`0 n1 ${startupLabel}`, `100 n1 ${getHandlerLabel('broadcast')}`],
  ])
})
