import { describe, expect, it } from 'vitest'
import { createMemoryRecorder } from '../../../lib/simulator/cluster/recorder.ts'
import { simulate } from '../../../lib/simulator/cluster/simulate.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { createInProcessProgram } from '../../support/in-process-program.ts'
import { storeOnlyProgram } from '../../support/programs.ts'
import { broadcast, createPlan, eventsOfKind, getLogs, request, simulateProgram } from '../../support/run.ts'

describe('a run ends', () => {
  it('when time is up', () => {
    const ran = simulateProgram((node) => node.every(100, () => {}), { until: 1000 })
    expect(ran.trace.end).toEqual({ kind: 'finished', at: 1000 })
  })

  it('before what would happen at its last moment', () => {
    const ran = simulateProgram((node) => node.every(100, () => node.log('tick')), {
      nodes: ['n1'],
      until: 300,
    })
    expect(getLogs(ran)).toEqual(['tick', 'tick'])
  })

  it('sooner when nothing is left to happen', () => {
    const ran = simulateProgram((node) => node.after(70, () => {}), { nodes: ['n1'] })
    expect(ran.trace.end).toEqual({ kind: 'finished', at: 70 })
  })

  it('with a throw in a handler, where and during what it was thrown', () => {
    const main = (node: Node) =>
      node.on('broadcast', () => {
        throw new RangeError('oops')
      })
    const { end } = simulateProgram(main, { operations: [broadcast(100, 'n2', 1)] }).trace
    expect(end).toMatchObject({ kind: 'threw', at: 100, node: 'n2', while: 'the handler of "broadcast"' })
    expect(end).toMatchObject({ error: 'RangeError: oops', stack: expect.stringContaining('ends.test.ts') })
  })

  it('with a throw at the start', () => {
    const main = () => {
      throw new Error('no start')
    }
    expect(simulateProgram(main).trace.end).toMatchObject({
      kind: 'threw',
      at: 0,
      node: 'n1',
      while: 'starting',
    })
  })

  it('with a throw in a timer', () => {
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

  it('with its first throw: nothing happens after it', () => {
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

describe('a cap ends a runaway', () => {
  const endOf = (
    main: (node: Node) => void,
    caps: NonNullable<Parameters<typeof simulateProgram>[1]>['caps'],
  ) =>
    simulateProgram(main, { operations: [request(100, 'n1', 'go')], ...(caps === undefined ? {} : { caps }) })
      .trace.end

  const onGo = (act: (node: Node) => void) => (node: Node) => node.on('go', () => act(node))
  const forever = (act: () => void) => {
    for (;;) act()
  }

  it('of messages, in the middle of the loop that sends them', () => {
    const end = endOf(
      onGo((node) => forever(() => node.send('n2', { type: 'note' }))),
      { messages: 50 },
    )
    expect(end).toMatchObject({
      kind: 'capped',
      at: 100,
      cap: 'messages',
      limit: 50,
      node: 'n1',
      while: 'the handler of "go"',
      stack: expect.stringContaining('ends.test.ts'),
    })
  })

  it('of messages, and the trace holds the first one too many', () => {
    const ran = simulateProgram(
      onGo((node) => forever(() => node.send('n2', { type: 'note' }))),
      { operations: [request(100, 'n1', 'go')], caps: { messages: 50 } },
    )
    expect(ran.index.serverMessages).toHaveLength(51)
  })

  it('of messages even when the program catches what leaves it', () => {
    const stubborn = onGo((node) => {
      for (let tries = 0; tries < 200; tries++) {
        try {
          node.send('n2', { type: 'note' })
        } catch {}
      }
    })
    const ran = simulateProgram(stubborn, { operations: [request(100, 'n1', 'go')], caps: { messages: 50 } })
    expect([ran.trace.end.kind, ran.index.serverMessages.length]).toEqual(['capped', 51])
  })

  it('of events, when messages go round for ever', () => {
    const pong = (node: Node) => {
      node.on('go', () => node.send('n2', { type: 'ping' }))
      node.on('ping', (_, { src }) => node.send(src, { type: 'ping' }))
    }
    expect(endOf(pong, { events: 200 })).toMatchObject({ kind: 'capped', cap: 'events', limit: 200 })
  })

  it('of timers that wait on one node', () => {
    const end = endOf(
      onGo((node) => forever(() => node.after(1000, () => {}))),
      { timers: 30 },
    )
    expect(end).toMatchObject({ kind: 'capped', cap: 'timers', limit: 30, node: 'n1' })
  })

  it('of timers, but not of those that were cancelled', () => {
    const main = onGo((node) => {
      for (let count = 0; count < 100; count++) node.after(1000, () => {}).cancel()
    })
    expect(endOf(main, { timers: 30 }).kind).toBe('finished')
  })

  it('of bytes sent', () => {
    const end = endOf(
      onGo((node) => forever(() => node.send('n2', { type: 'note', text: 'x'.repeat(100) }))),
      { bytes: 1000 },
    )
    expect(end).toMatchObject({ kind: 'capped', cap: 'bytes', limit: 1000 })
  })

  it('of the bytes of one message, which is not sent', () => {
    const ran = simulateProgram(
      onGo((node) => node.send('n2', { type: 'note', text: 'x'.repeat(2000) })),
      { operations: [request(100, 'n1', 'go')], caps: { messageBytes: 1000 } },
    )
    expect(ran.trace.end).toMatchObject({ kind: 'capped', cap: 'message-bytes', limit: 1000, node: 'n1' })
    expect(ran.index.serverMessages).toEqual([])
  })

  it('of lines logged, when they are a flood', () => {
    const end = endOf(
      onGo((node) => forever(() => node.log('again'))),
      { logFlood: 40 },
    )
    expect(end).toMatchObject({ kind: 'capped', cap: 'log-lines', limit: 40 })
  })

  it('but many lines alone do not: the first are kept, the others left out', () => {
    const ran = simulateProgram(
      onGo((node) => {
        for (let line = 1; line <= 20; line++) node.log(line)
      }),
      { operations: [request(100, 'n1', 'go')], caps: { logLines: 5 } },
    )
    expect(getLogs(ran)).toEqual(['1', '2', '3', '4', '5'])
    expect(ran.trace.end.kind).toBe('finished')
  })

  it('exactly at the cap does not', () => {
    const main = onGo((node) => {
      for (let count = 0; count < 50; count++) node.send('n2', { type: 'note' })
    })
    expect(endOf(main, { messages: 50 }).kind).toBe('finished')
  })
})

it('the recorder hears of the end once, and before every step of the node it is about', () => {
  const recorder = createMemoryRecorder()
  const ends: string[] = []
  const beats: string[] = []
  const plan = createPlan({ nodes: ['n1'], operations: [broadcast(100, 'n1', 1)] })
  const end = simulate(plan, createInProcessProgram(storeOnlyProgram), {
    ...recorder,
    end: ({ kind }) => ends.push(kind),
    heartbeat: (node, during, at) => beats.push(`${at} ${node} ${during}`),
  })
  expect([ends, beats]).toEqual([[end.kind], ['0 n1 starting', '100 n1 the handler of "broadcast"']])
})
