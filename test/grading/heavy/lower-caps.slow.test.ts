import path from 'node:path'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import { maxCaps } from '../../../lib/grading/evaluate/heavy-runs.ts'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { bundleProgram } from '../../../lib/runtime/kinds/bundle.ts'
import { defaultCaps, type ResourceCaps } from '../../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

/** One cap, at a value on a log scale, so that runs stop anywhere from their first message to their last. */
const lowerCap = <Caps extends object>(caps: Caps) =>
  fc
    .tuple(fc.constantFrom(...(Object.keys(caps) as (keyof Caps)[])), fc.integer({ min: 0, max: 60 }))
    .map(
      ([cap, exponent]) =>
        ({ [cap]: Math.min(Number(caps[cap]), Math.ceil(1.25 ** exponent)) }) as Partial<Caps>,
    )

/** A plan's caps can be raised in mid-run, and the maximum can't. */
const lowerCaps = fc.record({
  plan: fc.option(lowerCap(defaultCaps), { nil: {} as Partial<ResourceCaps> }),
  max: fc.option(lowerCap(maxCaps), { nil: {} }),
})

async function createGrading(task: string, program: string) {
  const options = await harness.createGradeOptions(task)
  const file = path.join(solutionsFolder(options.task), program)
  const bundled = await bundleProgram(file)
  const runs = planRuns(options.grader, 1)
    .filter(({ plan }) => plan.seed === 1001 && plan.nodes.length <= 10)
    .slice(0, 5)
  return async (caps: { plan: Partial<ResourceCaps>; max: object }) => {
    const capped = runs.map((run) => ({
      ...run,
      plan: { ...run.plan, caps: { ...run.plan.caps, ...caps.plan } },
    }))
    const { report } = await gradeRuns(
      { ...options, file, bundled, caps: { ...maxCaps, ...caps.max } },
      capped,
    )
    return report.verdict
  }
}

const unchanged = { plan: {}, max: {} }
const parameters = { numRuns: 25 }

it.each([
  ['1.1', 'mistakes/evicts-seen-values.ts'],
  ['1.1', 'mistakes/never-forwards.ts'],
  ['1.5', 'mistakes/fire-and-forget.ts'],
  ['3.1', 'mistakes/asymmetric-neighbors.ts'],
  ['4.4', 'mistakes/vector-keyed-by-node.ts'],
])('lowering a cap never turns a failure into a pass: %s %s', async (task, program) => {
  const gradeWith = await createGrading(task, program)
  expect(await gradeWith(unchanged)).toBe('violated')
  await fc.assert(
    fc.property(lowerCaps, async (caps) => {
      expect(await gradeWith(caps)).not.toBe('passed')
    }),
    parameters,
  )
})

it.each(['1.5', '3.3', '4.4'])('lowering a cap never makes the solution to %s fail a check', async (task) => {
  const gradeWith = await createGrading(task, 'solution.ts')
  const verdicts = new Set<string>()
  await fc.assert(
    fc.property(lowerCaps, async (caps) => {
      // A read that doesn't fit in one message is unreadable, and no correct read comes near the real limit of 1 MB.
      fc.pre(caps.plan.messageBytes === undefined)
      const verdict = await gradeWith(caps)
      verdicts.add(verdict)
      expect(verdict).not.toBe('violated')
    }),
    parameters,
  )
  expect([...verdicts]).toEqual(expect.arrayContaining(['passed', 'inconclusive']))
})
