import { describe, expect, it } from 'vitest'
import { createRng } from '../../../lib/simulator/random.ts'
import {
  getCausalOrder,
  type OrderQuestion,
  pickOrderQuestion,
} from '../../../lib/simulator/trace/causality.ts'
import { broadcast, floodTrace, grid, line } from '../../ui/text/flood.ts'

const lineTrace = floodTrace(line(3), [
  broadcast(100, 'n1', 42),
  { ...broadcast(105, 'n3', 7), client: 'c2' },
])
const gridTrace = floodTrace(
  grid(5),
  Array.from({ length: 12 }, (_, index) => broadcast(100 + index * 15, `n${index * 2 + 1}`, index)),
  { latency: { kind: 'uniform', min: 5, max: 20 } },
)

const questionsByTrace = [lineTrace, gridTrace].map(({ events }) =>
  Array.from({ length: 60 }, (_, seed) => pickOrderQuestion(events, createRng(seed, 'order'))).filter(
    (question) => question !== undefined,
  ),
)

/** Computes the vector clock of every send and delivery, keyed by event ID. */
function computeVectorClocks({
  events,
}: typeof lineTrace): Map<number, { participant: string; clock: Map<string, number> }> {
  const clocks = new Map<number, { participant: string; clock: Map<string, number> }>()
  const latest = new Map<string, Map<string, number>>()
  const messageClocks = new Map<number, Map<string, number>>()
  for (const event of events) {
    if (event.kind !== 'send' && event.kind !== 'deliver') continue
    const participant = event.kind === 'send' ? event.src : event.dest
    const clock = new Map(latest.get(participant))
    const received = event.kind === 'deliver' ? messageClocks.get(event.message) : undefined
    for (const [name, count] of received ?? []) clock.set(name, Math.max(count, clock.get(name) ?? 0))
    clock.set(participant, (clock.get(participant) ?? 0) + 1)
    latest.set(participant, clock)
    if (event.kind === 'send') messageClocks.set(event.message, clock)
    clocks.set(event.id, { participant, clock })
  }
  return clocks
}

describe.each([
  ['a line of 3', lineTrace, questionsByTrace[0] ?? []],
  ['a grid of 25', gridTrace, questionsByTrace[1] ?? []],
])('happens-before quiz questions for %s', (_name, run, questions) => {
  it('agree with vector clocks computed over the whole run', () => {
    const clocks = computeVectorClocks(run)
    const happensBefore = ({ excerpt }: OrderQuestion, first: number, second: number) => {
      const [earlier, later] = [first, second].map((index) => clocks.get(excerpt[index]?.event.id ?? -1))
      const participant = earlier?.participant ?? ''
      return (
        (later?.clock.get(participant) ?? 0) >= (earlier?.clock.get(participant) ?? Number.POSITIVE_INFINITY)
      )
    }
    for (const question of questions) {
      const { a, b } = question
      const expected = happensBefore(question, a, b)
        ? 'before'
        : happensBefore(question, b, a)
          ? 'after'
          : 'neither'
      expect(getCausalOrder(question)).toBe(expected)
    }
  })

  it('regularly produce each of the three orders', () => {
    const orders = questions.map(getCausalOrder)
    for (const order of ['before', 'after', 'neither'])
      expect(orders.filter((actual) => actual === order).length, order).toBeGreaterThan(6)
  })

  it('involve two different nodes and a short excerpt', () => {
    for (const { excerpt, a, b } of questions) {
      expect(excerpt[a]?.participant).not.toBe(excerpt[b]?.participant)
      expect(excerpt.length).toBeLessThanOrEqual(7)
    }
  })
})

it('a run without node-to-node messages has no question', () => {
  const trace = floodTrace({ n1: [], n2: [] }, [broadcast(100, 'n1', 1), broadcast(110, 'n2', 2)])
  expect(pickOrderQuestion(trace.events, createRng(1, 'order'))).toBeUndefined()
})
