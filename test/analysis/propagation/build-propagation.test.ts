import { describe, expect, it } from 'vitest'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import {
  healthAt,
  type PropagatedValue,
  presenceAt,
  valuesAt,
} from '../../../lib/analysis/propagation/propagation.ts'
import { countHops } from '../../../lib/analysis/propagation/route.ts'
import type { TraceEvent } from '../../../lib/simulator/trace/event.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { broadcast, floodTrace, line, ring } from '../../render/flood.ts'
import { kvMerge, kvRead, runLwwStore, write } from '../../support/lww-store.ts'

const buildPropagation = (trace: Trace) => buildNetworkView(trace).propagation
const firstValue = (trace: Trace) => buildPropagation(trace).values[0] as PropagatedValue

/** How the node got the trace's value with this index, which it has at time `at`. */
function getArrival(trace: Trace, node: string, at: number, index = 0) {
  const value = buildPropagation(trace).values[index] as PropagatedValue
  const span = presenceAt(value, node, at)
  return span && { from: span.from, hops: countHops(value, span, trace.events), source: span.delivery?.src }
}

describe('foldPropagation', () => {
  it('records the arrival time, hop count and source for each node', () => {
    const trace = floodTrace(ring(6), [broadcast(100, 'n1', 42)])
    const seen = ['n1', 'n2', 'n3', 'n4'].map((node) => getArrival(trace, node, 1000))
    expect(seen).toMatchObject([
      { from: 100, hops: 0, source: 'c1' },
      { from: 110, hops: 1, source: 'n1' },
      { from: 120, hops: 2, source: 'n2' },
      { from: 130, hops: 3 },
    ])
  })

  it('treats a value as absent until it is learned', () => {
    const value = firstValue(floodTrace(line(3), [broadcast(100, 'n1', 42)]))
    expect(presenceAt(value, 'n3', 119)).toBeUndefined()
    expect(presenceAt(value, 'n3', 120)).toBeDefined()
  })

  it('keeps 1 and "1" apart', () => {
    const propagation = buildPropagation(
      floodTrace(line(2), [broadcast(0, 'n1', 1), broadcast(50, 'n2', '1')]),
    )
    expect(propagation.values.map(({ value }) => value)).toEqual([1, '1'])
  })

  it('tracks a value from the time a client writes it', () => {
    const propagation = buildPropagation(floodTrace(line(2), [broadcast(0, 'n1', 1), broadcast(50, 'n2', 2)]))
    expect([49, 50].map((at) => valuesAt(propagation, at).length)).toEqual([1, 2])
  })

  it('tracks store entries under observed keys from the time they are written', () => {
    const { trace } = runLwwStore({}, [
      kvRead(10, 'n1'),
      write(20, 'n1', { b: 1, a: 2 }),
      kvMerge(300, 'n2', { value: null, ts: 2e9, node: 'n9' }, 'y'),
      write(400, 'n1', 7, 'unwatched'),
    ])
    const { values } = buildPropagation(trace)
    expect(values.map(({ record, written }) => [record, written?.at, written?.node])).toEqual([
      [{ key: 'x', value: { a: 2, b: 1 } }, 20, 'n1'],
      [{ key: 'y', value: null }, 300, 'n2'],
    ])
  })

  it('drops values on a crash and tracks new ones after the restart', () => {
    const plan = { faults: [{ kind: 'crash' as const, node: 'n2', at: 100, restartAt: 200 }] }
    const trace = floodTrace(line(3), [broadcast(10, 'n1', 7), broadcast(300, 'n1', 8)], plan)
    const propagation = buildPropagation(trace)
    const seven = firstValue(trace)
    expect(presenceAt(seven, 'n2', 99)).toBeDefined()
    expect(presenceAt(seven, 'n2', 100)).toBeUndefined()
    expect(getArrival(trace, 'n3', 320, 1)).toMatchObject({ hops: 2, source: 'n2' })
    expect([99, 100, 200].map((at) => healthAt(propagation, 'n2', at))).toEqual(['up', 'down', 'up'])
  })

  it('follows a value through a timer to the message that brought it', () => {
    expect(getArrival(buildRelayTrace(), 'n2', 100)).toMatchObject({ hops: 1, source: 'n1' })
  })

  it('lists values that no client wrote last', () => {
    const trace = buildRelayTrace()
    trace.events.push({ id: trace.events.length, at: 90, kind: 'learn', node: 'n1', value: 'ghost' })
    const { values } = buildPropagation(trace)
    expect(values.map(({ value, written }) => [value, written?.at])).toEqual([
      [42, 0],
      ['ghost', undefined],
    ])
  })
})

/** n1 relays 42 from a client without storing it. n2 learns it in a timer. */
function buildRelayTrace(): Trace {
  const { plan } = floodTrace(line(2), [])
  const body = { type: 'broadcast', message: 42 }
  const events: TraceEvent[] = [
    { id: 0, at: 0, kind: 'send', message: 0, src: 'c1', dest: 'n1', body },
    { id: 1, at: 0, cause: 0, kind: 'deliver', message: 0, src: 'c1', dest: 'n1' },
    { id: 2, at: 0, cause: 1, kind: 'send', message: 1, src: 'n1', dest: 'n2', body },
    { id: 3, at: 10, cause: 2, kind: 'deliver', message: 1, src: 'n1', dest: 'n2' },
    { id: 4, at: 50, cause: 3, kind: 'timer', node: 'n2' },
    { id: 5, at: 50, cause: 4, kind: 'learn', node: 'n2', value: 42 },
  ]
  return { version: 1, plan, events, end: { kind: 'finished', at: 100 } }
}
