import { describe, expect, it } from 'vitest'
import { createRng } from '../../../lib/simulator/random.ts'
import {
  getCausalOrder,
  type OrderQuestion,
  pickOrderQuestion,
} from '../../../lib/simulator/trace/causality.ts'
import { broadcast, floodTrace, grid, line } from '../../ui/text/flood.ts'

const inLine = floodTrace(line(3), [broadcast(100, 'n1', 42), { ...broadcast(105, 'n3', 7), client: 'c2' }])
const inGrid = floodTrace(
  grid(5),
  Array.from({ length: 12 }, (_, index) => broadcast(100 + index * 15, `n${index * 2 + 1}`, index)),
  { latency: { kind: 'uniform', min: 5, max: 20 } },
)

const asked = [inLine, inGrid].map(({ events }) =>
  Array.from({ length: 60 }, (_, seed) => pickOrderQuestion(events, createRng(seed, 'order'))).filter(
    (question) => question !== undefined,
  ),
)

/** What each send and arrival knows of everybody, counted in events: its vector clock, by the event's id. */
function clocksOf({ events }: typeof inLine): Map<number, { who: string; clock: Map<string, number> }> {
  const clocks = new Map<number, { who: string; clock: Map<string, number> }>()
  const latest = new Map<string, Map<string, number>>()
  const carried = new Map<number, Map<string, number>>()
  for (const event of events) {
    if (event.kind !== 'send' && event.kind !== 'deliver') continue
    const who = event.kind === 'send' ? event.src : event.dest
    const clock = new Map(latest.get(who))
    const heard = event.kind === 'deliver' ? carried.get(event.message) : undefined
    for (const [name, count] of heard ?? []) clock.set(name, Math.max(count, clock.get(name) ?? 0))
    clock.set(who, (clock.get(who) ?? 0) + 1)
    latest.set(who, clock)
    if (event.kind === 'send') carried.set(event.message, clock)
    clocks.set(event.id, { who, clock })
  }
  return clocks
}

describe.each([
  ['a line of 3', inLine, asked[0] ?? []],
  ['a grid of 25', inGrid, asked[1] ?? []],
])('questions about %s', (_name, run, questions) => {
  it('have the answer that vector clocks give over the whole run, and not only over what is shown', () => {
    const clocks = clocksOf(run)
    const isKnownTo = ({ excerpt }: OrderQuestion, one: number, other: number) => {
      const [past, now] = [one, other].map((index) => clocks.get(excerpt[index]?.event.id ?? -1))
      const who = past?.who ?? ''
      return (now?.clock.get(who) ?? 0) >= (past?.clock.get(who) ?? Number.POSITIVE_INFINITY)
    }
    for (const question of questions) {
      const { a, b } = question
      const truth = isKnownTo(question, a, b) ? 'before' : isKnownTo(question, b, a) ? 'after' : 'neither'
      expect(getCausalOrder(question)).toBe(truth)
    }
  })

  it('have all three answers, none of them rarely', () => {
    const answers = questions.map(getCausalOrder)
    for (const order of ['before', 'after', 'neither'])
      expect(answers.filter((answer) => answer === order).length, order).toBeGreaterThan(6)
  })

  it('are about two nodes, with few events around them', () => {
    for (const { excerpt, a, b } of questions) {
      expect(excerpt[a]?.participant).not.toBe(excerpt[b]?.participant)
      expect(excerpt.length).toBeLessThanOrEqual(7)
    }
  })
})

it('a run in which nodes tell each other nothing has no question', () => {
  const alone = floodTrace({ n1: [], n2: [] }, [broadcast(100, 'n1', 1), broadcast(110, 'n2', 2)])
  expect(pickOrderQuestion(alone.events, createRng(1, 'order'))).toBeUndefined()
})
