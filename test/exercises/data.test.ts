import { assert, describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { toIntegerGrader } from '../../lib/rules/grader/integer-grader.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { buildSeededPlan, getGeneratedScenarios } from '../../lib/rules/grader/planned-runs.ts'
import { completeCount, drawValues } from '../../lib/rules/scenarios/data.ts'
import { createRng } from '../../lib/simulator/random.ts'
import { hasValueFields, listPlanValues } from '../../lib/simulator/trace/integer-values.ts'

const root = findPackageRoot()
const graders = await Promise.all(
  allTasks(loadTrack(root)).map(async (task) => ({
    task: task.number,
    grader: await loadGrader(root, task),
  })),
)

it('draws distinct values that survive JSON, one for each request of a complete run', () => {
  for (let seed = 1; seed <= 100; seed++) {
    const values = drawValues(createRng(seed, 'data'), 'complete')
    expect(new Set(values).size).toBe(completeCount)
    expect(JSON.parse(JSON.stringify(values))).toEqual(values)
  }
})

const lossyIds: Record<string, (value: unknown) => unknown> = {
  string: String,
  lowercase: (value) => JSON.stringify(value).toLowerCase(),
  normalized: (value) => JSON.stringify(value).normalize(),
  trimmed: (value) => (typeof value === 'string' ? value.trim() : value),
  prefix: (value) => JSON.stringify(value).slice(0, 256),
  suffix: (value) => JSON.stringify(value).slice(-256),
  anagram: (value) => [...JSON.stringify(value)].sort().join(''),
  int32: (value) => (typeof value === 'number' ? value | 0 : value),
  float32: (value) => (typeof value === 'number' ? Math.fround(value) : value),
}

describe.each(
  graders.filter(({ grader }) => hasValueFields(grader.contract) && getGeneratedScenarios(grader).length > 0),
)('$task', ({ grader }) => {
  const listValues = (seed: number, source = grader) => [
    ...new Set(
      getGeneratedScenarios(source)
        .slice(0, 1)
        .flatMap((scenario) => listPlanValues(buildSeededPlan(scenario, seed))),
    ),
  ]

  it('starts with plain numbers', () => {
    expect([...listValues(1001), ...listValues(1002)].every(Number.isInteger)).toBe(true)
  })

  it('writes values that each lossy ID confuses, in every grading', () => {
    for (const values of [1003, 2003, 3003].map((seed) => listValues(seed))) {
      const unexposed = Object.entries(lossyIds).filter(
        ([, toId]) => new Set(values.map(toId)).size === values.length,
      )
      expect(unexposed.map(([name]) => name)).toEqual([])
    }
  })

  it('gives a Maelstrom node as many values, all of them non-negative 32-bit integers', () => {
    const values = listValues(1003, toIntegerGrader(grader))
    expect(values).toHaveLength(listValues(1003).length)
    expect(values.filter((value) => value !== Math.abs(Number(value) | 0))).toEqual([])
  })
})

it.each(graders.filter(({ grader }) => grader.example))(
  "$task's example has short integers for a Maelstrom node",
  ({ grader }) => {
    const { example, problem } = toIntegerGrader(grader)
    assert(example && problem && grader.example)
    if (!hasValueFields(grader.contract)) return expect(example).toBe(grader.example)
    const values = listPlanValues(example.plan())
    expect(values.filter((value) => typeof value !== 'number' || value > 99)).toEqual([])
    expect(new Set(values).size).toBe(new Set(listPlanValues(grader.example.plan())).size)
    expect(listPlanValues(problem.plan(createRng(1, 'plan')))).toEqual(values)
  },
)
