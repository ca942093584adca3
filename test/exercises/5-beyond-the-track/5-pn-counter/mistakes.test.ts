import { expect, it } from 'vitest'
import grader from '../../../../exercises/5-beyond-the-track/5-pn-counter/grader/grader.ts'
import { findMistake } from '../../../../lib/grading/evaluate/diagnose.ts'
import { evaluateRun, isRequiredFailure } from '../../../../lib/grading/evaluate/evaluate.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { runPlan } from '../../../support/run.ts'
import { buildScenarioPlan, detectMistakes } from '../../../support/task-grading.ts'

/** Sums one slot per node, but versions it with the clock, so peers ignore a second add in the same millisecond. */
const clockAsVersion: ProgramMain = (node) => {
  const slots = new Map<string, { at: number; total: number }>()
  node.on('add', ({ delta }) => {
    const slot = { at: node.now(), total: (slots.get(node.id)?.total ?? 0) + delta }
    slots.set(node.id, slot)
    for (const peer of node.peers) node.send(peer, { type: 'slot', slot })
    return { type: 'add_ok' }
  })
  node.on('slot', ({ slot }, { src }) => {
    if (slot.at > (slots.get(src)?.at ?? 0)) slots.set(src, slot)
  })
  node.on('read', () => ({
    type: 'read_ok',
    value: [...slots.values()].reduce((sum, { total }) => sum + total, 0),
  }))
}

it("doesn't tell a program that sums its peers' entries to do so, when a sum equals one peer's total", () => {
  const run = runPlan(clockAsVersion, {
    ...buildScenarioPlan(grader, 'increments'),
    nodes: ['n1', 'n2'],
    latency: { kind: 'constant', ms: 10 },
    operations: ['n2', 'n1', 'n2'].map((node, index) => ({
      at: 100,
      client: `c${index + 1}`,
      node,
      body: { type: 'add', delta: 1 },
    })),
  })
  const finding = expectFailure(
    evaluateRun(grader, run).findings.find(isRequiredFailure)?.finding ?? { kind: 'holds' },
  )
  expect(detectMistakes(grader, run)).toEqual(['merge-picks-one-total'])
  expect(findMistake(grader.mistakes, [{ run, finding }], { failed: [run], passed: [] })).toBeUndefined()
})
