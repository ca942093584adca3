import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/1-naive-broadcast/4-batching/grader/grader.ts'
import { lineTopology } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import correctProgram from '../../../../solutions/1-naive-broadcast/4-batching/variants/fixed-interval.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes, loadBuggyPrograms } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)
const detect = (slug: string, main: ProgramMain, plan: Partial<Plan>) =>
  evidence(slug, simulateProgram(main, plan))

/** A burst of 11 values at the middle node, then three more 40 ms apart. */
const burstPlan: Partial<Plan> = {
  topology: lineTopology(3),
  operations: [
    ...Array.from({ length: 11 }, (_, index) => broadcast(100, 'n2', 1000 + index, `c${index + 1}`)),
    ...[500, 540, 580].map((at, index) => broadcast(at, 'n2', 2000 + index, `c${index + 21}`)),
  ],
  until: 3000,
}

/** Ten values that fill a batch too slowly to meet max_delay_ms, then one left over. */
const tricklePlan: Partial<Plan> = {
  topology: lineTopology(3),
  operations: Array.from({ length: 11 }, (_, index) =>
    broadcast(100 + 20 * index, 'n2', 1000 + index, `c${index + 1}`),
  ),
  until: 3000,
}

const buggyProgram = await loadBuggyPrograms('1-naive-broadcast/4-batching')

describe('diagnosis', () => {
  it.each([
    ['size-only-flush', tricklePlan],
    ['drains-buffer-in-loop', burstPlan],
    ['stale-timer-handle', tricklePlan],
    ['timer-reset-starvation', burstPlan],
  ])('detects only %s in its example program', (slug, plan) => {
    expect(detectMistakes(grader, simulateProgram(buggyProgram(slug), plan))).toEqual([slug])
  })

  it('finds no mistakes in a correct program', () => {
    expect(detectMistakes(grader, simulateProgram(correctProgram, burstPlan))).toEqual([])
  })
})

describe('batch-skips-sender', () => {
  const pairs = [0, 1, 2, 3].flatMap((round) => [
    broadcast(100 + 300 * round, 'n2', 1000 + round, `c${2 * round + 1}`),
    broadcast(55 + 300 * round, 'n1', 2000 + round, `c${2 * round + 2}`),
  ])

  // A lone value goes to both neighbors, which shows that n2 normally sends to n1.
  const loneBroadcast = broadcast(2000, 'n2', 3000, 'c9')
  const plan = { topology: lineTopology(3), operations: [...pairs, loneBroadcast], until: 3000 }

  it('is detected if batches skip only the sender', () => {
    expect(detect('batch-skips-sender', buggyProgram('batch-skips-sender'), plan)).toBeDefined()
  })

  it('is not detected in a correct program', () => {
    expect(detect('batch-skips-sender', correctProgram, plan)).toBeUndefined()
  })
})

describe('timer-reset-starvation', () => {
  it('is not detected if a slow timer happens to fire max_delay_ms after an arrival', () => {
    const main: ProgramMain = (node) => {
      const buffer: unknown[] = []
      const seen = installBroadcastHandlers(node, (message) => {
        buffer.push(message)
        if (buffer.length > 1) return
        node.after(60, () => node.send('n2', { type: 'batch', messages: buffer.splice(0) }))
      })
      node.on('batch', ({ messages }) => {
        for (const value of messages) seen.add(value)
      })
    }
    const pair = [broadcast(100, 'n1', 1, 'c1'), broadcast(110, 'n1', 1, 'c2')]
    const loneBroadcast = broadcast(500, 'n1', 2, 'c3')
    const plan = { topology: lineTopology(2), operations: [...pair, loneBroadcast] }
    expect(detect('timer-reset-starvation', main, plan)).toBeUndefined()
  })
})
