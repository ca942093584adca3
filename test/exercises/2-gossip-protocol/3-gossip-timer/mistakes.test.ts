import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/3-gossip-timer/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import {
  baseGossipPlan,
  configure,
  createGossiper,
  type GossiperOverrides,
} from '../../../support/gossiper.ts'
import { simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)

const syncs = [10, 20].map((at) => ({
  ...{ at, client: `c${at}`, node: 'n2' },
  body: { type: 'gossip_sync', messages: [1, 2] },
}))
const plan: Partial<Plan> = {
  ...baseGossipPlan,
  operations: [...(baseGossipPlan.operations ?? []), ...syncs, configure(1111, 'n1', 2, 500)],
  loss: 0.3,
}
const proved = (habits: GossiperOverrides, more: Partial<Plan> = {}) =>
  detectMistakes(grader, simulateProgram(createGossiper(habits), { ...plan, ...more }))
const cut: Partial<Plan> = { loss: 1 }
/** Told the same interval once more. */
const again: Partial<Plan> = {
  loss: 0,
  operations: [...(baseGossipPlan.operations ?? []), ...syncs, configure(1111, 'n1', 2, 200)],
}

describe('the evidence', () => {
  it.each([1, 2, 3])('proves nothing against a right program (seed %i)', (seed) => {
    expect(proved({}, { seed })).toEqual([])
  })

  it.each<[string, GossiperOverrides, Partial<Plan>]>([
    ['no-timer', { noTimer: true, leaksTimers: true, ignoresInterval: true }, {}],
    ['configure-ignored-by-running-timer', { ignoresInterval: true }, {}],
    ['timer-drift-pileup', { leaksTimers: true }, again],
    ['pushes-only-new', { selectValues: (_, fresh) => fresh }, cut],
    ['new-count-counts-all', { reportNewCount: (_, all) => all }, {}],
  ])('proves %s, and nothing else', (slug, habits, more) => {
    expect(proved(habits, more)).toEqual([slug])
  })

  it('proves no pile-up of an unsteady timer, and none of a fast one', () => {
    for (const waitMs of [(node: Node) => 100 + 200 * node.random(), () => 100]) {
      const chained: GossiperOverrides = {
        noTimer: true,
        onStart: (node, round) => {
          const tick = () => {
            round()
            node.after(waitMs(node), tick)
          }
          node.after(waitMs(node), tick)
        },
      }
      expect(proved(chained, again)).toEqual([])
    }
  })

  it('proves no deafness of a node that takes longer intervals and no shorter ones', () => {
    const changes = [configure(1111, 'n1', 2, 100), configure(2999, 'n1', 2, 500)]
    const operations = [...(baseGossipPlan.operations ?? []), ...changes]
    expect(proved({ minIntervalMs: 200 }, { operations })).toEqual([])
    expect(proved({ ignoresInterval: true }, { operations })).toEqual(['configure-ignored-by-running-timer'])
  })

  it('proves a pile-up in a run that the storm cut off', () => {
    const storm: GossiperOverrides = { onRound: (node, round) => void node.every(200, round) }
    expect(proved(storm, { caps: { messages: 500 } })).toEqual(['timer-drift-pileup'])
  })
})

describe('its sentence', () => {
  const told = (slug: string, habits: GossiperOverrides, more: Partial<Plan> = {}) =>
    evidence(slug, simulateProgram(createGossiper(habits), { ...plan, ...more }))

  it('counts the rounds of an interval', () => {
    expect(told('timer-drift-pileup', { leaksTimers: true }, again)).toMatch(
      /^n1 was never told an interval shorter than 200 ms\. It made 1 round by 300 ms; from .* to .*, in 10 intervals, its timers made 20 rounds\.$/,
    )
  })

  it('names the value that was pushed once, and who is without', () => {
    expect(told('pushes-only-new', { selectValues: (_, fresh) => fresh }, cut)).toMatch(
      /^n\d pushed \S+ in its round at 200 ms, and in none of the \d+ rounds after that\. .* without it\.$/,
    )
  })

  it('says which interval went on', () => {
    expect(told('configure-ignored-by-running-timer', { ignoresInterval: true })).toBe(
      'At 1.11 s n1 was configured to an interval of 500 ms. Its next 19 rounds came 200 ms apart, as before.',
    )
  })
})
