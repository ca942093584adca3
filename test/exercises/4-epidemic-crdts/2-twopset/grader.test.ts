import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/2-twopset/grader.ts'
import { script } from '../../../../exercises/4-epidemic-crdts/2-twopset/scenarios/script.ts'
import { checkScript } from '../../../../lib/grading/checks/requests/script.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import dropsEarlyTombstones from '../../../../solutions/4-epidemic-crdts/2-twopset/mistakes/drops-early-tombstones.ts'
import noTimer from '../../../../solutions/4-epidemic-crdts/2-twopset/mistakes/no-timer.ts'
import solution from '../../../../solutions/4-epidemic-crdts/2-twopset/solution.ts'
import log from '../../../../solutions/4-epidemic-crdts/2-twopset/variants/log-of-updates.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

testScenarios(grader, { 'the solution': solution, 'a program that keeps a log': log })

const gradeScenario = (main: ProgramMain, name: string) =>
  findFailedChecks(grader, simulateProgram(main, buildScenarioPlan(grader, name)))

/** A buggy set that treats 1 and "1" as the same element. */
const stringKeyedSet: ProgramMain = (node: Node) => {
  const [added, removed] = [new Map<string, Value>(), new Set<string>()]
  const getElements = () => [...added].flatMap(([key, element]) => (removed.has(key) ? [] : [element]))
  node.on('add', ({ element }) => {
    if (!added.has(String(element))) added.set(String(element), element)
    return { type: 'add_ok' }
  })
  node.on('remove', ({ element }) => {
    if (!getElements().map(String).includes(String(element))) throw node.error(20)
    removed.add(String(element))
    return { type: 'remove_ok' }
  })
  node.on('merge', ({ add_set, remove_set }) => {
    for (const element of add_set) if (!added.has(String(element))) added.set(String(element), element)
    for (const element of remove_set) removed.add(String(element))
    return { type: 'merge_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', elements: getElements() }))
}

describe('the request script', () => {
  it('catches elements that should have stayed removed', () => {
    expect(
      checkScript(simulateProgram(dropsEarlyTombstones, buildScenarioPlan(grader, 'talk')), script),
    ).toMatchObject({
      reason: 'wrong-reply',
      actual: { elements: expect.arrayContaining(['late', 'later']) },
    })
  })

  it('distinguishes 1 from "1"', () => {
    expect(gradeScenario(stringKeyedSet, 'talk')).toContain('talk')
  })
})

it('catches dropped early tombstones on both isolated and gossiping replicas', () => {
  for (const name of ['orders', 'any-history', 'calm'])
    expect(gradeScenario(dropsEarlyTombstones, name).length, name).toBeGreaterThan(0)
})

it('catches a missing gossip timer when no writes follow a partition', () => {
  expect(gradeScenario(noTimer, 'halves')).toEqual(['equal-removed', 'equal-added'])
})
