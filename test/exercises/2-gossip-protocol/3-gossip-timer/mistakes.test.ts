import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/2-gossip-protocol/3-gossip-timer/grader/grader.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import {
  baseGossipPlan,
  configure,
  createGossiper,
  type GossiperOverrides,
} from '../../../support/gossiper.ts'
import { simulateProgram } from '../../../support/run.ts'
import { detectMistakes } from '../../../support/task-grading.ts'

const writes = baseGossipPlan.operations ?? []
const plan: Partial<Plan> = {
  ...baseGossipPlan,
  operations: [...writes, configure(1111, 'n1', 2, 500)],
  loss: 0.3,
}
const detect = (overrides: GossiperOverrides, planOverrides: Partial<Plan> = {}) =>
  detectMistakes(grader, simulateProgram(createGossiper(overrides), { ...plan, ...planOverrides }))
const sameIntervalPlan = { loss: 0, operations: [...writes, configure(1111, 'n1', 2, 200)] }

describe('mistake detection', () => {
  it.each([1, 2, 3])('detects nothing in a correct program (seed %i)', (seed) => {
    expect(detect({}, { seed })).toEqual([])
  })

  it.each<[string, GossiperOverrides, Partial<Plan>]>([
    ['no-timer', { noTimer: true, leaksTimers: true, ignoresInterval: true }, {}],
    ['stale-interval', { ignoresInterval: true }, {}],
    ['leaked-timers', { leaksTimers: true }, sameIntervalPlan],
    ['fire-and-forget', { selectValues: (_, newValues) => newValues }, { loss: 1 }],
  ])('detects only %s', (slug, overrides, planOverrides) => {
    expect(detect(overrides, planOverrides)).toEqual([slug])
  })

  it('does not mistake a jittery or fast timer for leaked timers', () => {
    for (const waitMs of [(node: Node) => 100 + 200 * node.random(), () => 100]) {
      const chained: GossiperOverrides = {
        noTimer: true,
        ignoresInterval: true,
        onStart: (node, round) => {
          const tick = () => {
            round()
            node.after(waitMs(node), tick)
          }
          node.after(waitMs(node), tick)
        },
      }
      expect(detect(chained, sameIntervalPlan)).toEqual([])
    }
  })

  it('does not mistake a minimum interval for ignoring configure', () => {
    const operations = [...writes, configure(1111, 'n1', 2, 100), configure(2999, 'n1', 2, 500)]
    expect(detect({ minIntervalMs: 200 }, { operations })).toEqual([])
    expect(detect({ ignoresInterval: true }, { operations })).toEqual(['stale-interval'])
  })
})
