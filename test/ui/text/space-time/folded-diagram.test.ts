import { describe, expect, it } from 'vitest'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { renderSpaceTime } from '../../../../lib/ui/text/space-time/folded-diagram.ts'
import { createPlan } from '../../../support/run.ts'
import { broadcast, floodTrace, ring } from '../../flood.ts'
import { plainStyle } from '../../style.ts'

const style = { ...plainStyle(80), maxEvents: 20 }

/** A client broadcasts to n1, which forwards the value to n2 with the given outcome. */
function twoNodeTrace(outcome: 'arrives' | 'partition' | 'lost'): Trace {
  const body = { type: 'broadcast', message: 42 }
  const request = { message: 0, src: 'c1', dest: 'n1' }
  const forward = { message: 1, src: 'n1', dest: 'n2' }
  const finalEvents = {
    arrives: { at: 20, kind: 'deliver' },
    partition: { at: 10, kind: 'drop', reason: 'partition', by: 'halves' },
    lost: { at: 10, kind: 'drop', reason: 'loss' },
  } as const
  return {
    version: 1,
    plan: createPlan({ until: 100 }),
    events: [
      { ...request, id: 0, at: 10, kind: 'send', body: { ...body, msg_id: 1 } },
      { ...request, id: 1, at: 10, kind: 'deliver', cause: 0 },
      { id: 2, at: 10, kind: 'learn', node: 'n1', value: 42, cause: 1 },
      { ...forward, id: 3, at: 10, kind: 'send', body, cause: 1 },
      { ...forward, ...finalEvents[outcome], id: 4, cause: 3 },
    ],
    end: { kind: 'finished', at: 100 },
  }
}

describe('a space-time diagram', () => {
  it('draws an arrow at each delivery and lists the values learned', () => {
    expect(renderSpaceTime(twoNodeTrace('arrives'), style)).toEqual([
      '     clients   n1   n2',
      '   10 ms  •────→    │    c1→n1 broadcast 42; n1 learns 42',
      '   20 ms  │    •────→    broadcast 42',
    ])
  })

  it('stops an arrow before the receiver when a partition drops the message, and names it', () => {
    expect(renderSpaceTime(twoNodeTrace('partition'), style).at(-1)).toBe(
      '   10 ms  │    •───×│    broadcast 42: dropped by partition "halves"',
    )
  })

  it('says that the network lost a message', () => {
    expect(renderSpaceTime(twoNodeTrace('lost'), style).at(-1)).toContain('broadcast 42: lost')
  })

  it('folds a long run, keeping the start and the events around anchors', () => {
    const trace = twoNodeTrace('arrives')
    for (let index = 0; index < 100; index++) {
      const message = { at: 30 + index, message: 2 + index, src: 'n2', dest: 'n1' }
      const id = trace.events.length
      trace.events.push(
        { ...message, id, kind: 'send', body: { type: 'x', index } },
        { ...message, id: id + 1, kind: 'deliver', cause: id },
      )
    }
    const lines = renderSpaceTime(trace, { ...style, maxEvents: 9, anchors: [{ at: 80 }] })
    expect(lines).toHaveLength(1 + 9 + 2)
    expect(lines[1]).toContain('n1 learns 42')
    expect(lines.some((line) => line.includes('x 50'))).toBe(true)
    expect(lines.filter((line) => line.includes('more')).map((line) => line.trim())).toEqual([
      expect.stringMatching(/^… \d+ more$/),
      expect.stringMatching(/^… \d+ more$/),
    ])
    // An anchor with a link selects the first message on that link.
    const link = { from: 'n2', to: 'n1' }
    const anchored = renderSpaceTime(trace, {
      ...style,
      maxEvents: 4,
      anchors: [{ at: 20, link }, { at: 60 }, { at: 90 }],
    })
    expect(anchored.slice(1).map((line) => line.split('  ').at(-1)?.trim())).toEqual([
      ...[
        'c1→n1 broadcast 42; n1 learns 42',
        'broadcast 42',
        'x 0',
        '… 29 more',
        'x 30',
        '… 29 more',
        'x 60',
      ],
      '… 39 more',
    ])
  })

  it('omits log lines if they would crowd out other events', () => {
    const trace = twoNodeTrace('arrives')
    const log = (id: number) => ({ id, at: 10, kind: 'log' as const, node: 'n1', text: `line ${id}` })
    const chatty = {
      ...trace,
      events: [...trace.events, ...Array.from({ length: 30 }, (_, at) => log(5 + at))],
    }
    expect(renderSpaceTime(chatty, style)).toEqual([
      ...renderSpaceTime(trace, style),
      '30 log lines not shown.',
    ])
    expect(renderSpaceTime(chatty, { ...style, maxEvents: 40 })).toHaveLength(
      renderSpaceTime(trace, style).length + 30,
    )
  })

  it('omits startup logs that would fill the visible rows of a long run', () => {
    const trace = floodTrace(ring(25), [broadcast(50, 'n1', 1), broadcast(60, 'n1', 2)])
    const logs = Array.from({ length: 20 }, (_, index) => ({
      id: trace.events.length + index,
      at: 0,
      kind: 'log' as const,
      node: 'n1',
      text: 'starting',
    }))
    const lines = renderSpaceTime({ ...trace, events: [...logs, ...trace.events] }, style)
    expect(lines.at(-1)).toBe('20 log lines not shown.')
  })

  it('shows a message that never arrived at the end of the run, and says when it was sent', () => {
    const trace = twoNodeTrace('arrives')
    expect(renderSpaceTime({ ...trace, events: trace.events.slice(0, -1) }, style).at(-1)).toBe(
      '  100 ms  │    •───»│    broadcast 42: sent at 10 ms, still in flight',
    )
  })

  it('shows a setup request only if the program crashes on it', () => {
    const sent = { message: 0, src: 'c0', dest: 'n1', at: 0 }
    const trace: Trace = {
      ...twoNodeTrace('arrives'),
      events: [
        { ...sent, id: 0, kind: 'send', body: { type: 'topology', msg_id: 1 } },
        { ...sent, id: 1, kind: 'deliver', cause: 0 },
      ],
      end: { kind: 'threw', at: 0, node: 'n1', while: '', error: '', stack: '' },
    }
    expect(renderSpaceTime(trace, style).at(-1)).toBe('    0 ms  •────→    │    c0→n1 topology')
    expect(renderSpaceTime({ ...trace, end: { kind: 'finished', at: 0 } }, style)).toHaveLength(1)
  })

  it('keeps millisecond precision after the first second', () => {
    const late = twoNodeTrace('arrives')
    const events = late.events.map((event) => ({ ...event, at: event.at + 3700 }))
    const [, ...lines] = renderSpaceTime({ ...late, events }, style)
    expect(lines.map((line) => line.slice(0, 9).trim())).toEqual(['3.710 s', '3.720 s'])
  })

  it('names the ends of an arrow that has no column', () => {
    const trace = floodTrace(ring(30), [broadcast(100, 'n1', 42)])
    const [network, heading = '', ...lines] = renderSpaceTime(trace, { ...style, maxEvents: 1000 })
    expect(network).toBe('Network: 30 nodes, 30 edges')
    const columns = heading.trim().split(/ +/)
    expect(columns.length).toBeGreaterThan(5)
    expect(lines.pop()).toBe(`${30 - (columns.length - 1)} nodes are not shown.`)
    const arrows = lines.filter((line) => line.includes('broadcast 42'))
    expect(arrows).toHaveLength(32)
    for (const line of arrows) {
      const endpoints = / (n\d+)→(n\d+) broadcast/.exec(line)
      if (endpoints === null) expect(line).toMatch(/•─+→|←─+•/)
      else expect(columns.includes(endpoints[1] ?? '') && columns.includes(endpoints[2] ?? '')).toBe(false)
    }
  })

  it('fits the given width', () => {
    for (const width of [40, 60, 120]) {
      for (const line of renderSpaceTime(twoNodeTrace('partition'), { ...style, width }))
        expect(line.length).toBeLessThanOrEqual(width)
    }
  })
})
