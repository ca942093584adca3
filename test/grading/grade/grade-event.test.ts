import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import type { GradeEvent } from '../../../lib/grading/grade/grade-event.ts'
import type { Grader } from '../../../lib/grading/grade/grader.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import solution from '../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { createTestGrader, markShrunkFrom, runLargeScenario, runSmallScenario } from '../../support/grader.ts'
import { createInProcessSandbox } from '../../support/in-process-sandbox.ts'
import { storeOnlyProgram } from '../../support/programs.ts'

const [task] = loadTrack(findPackageRoot()).tasks as [Task, ...Task[]]
const right = solutionFile(task)
const wrong = right.replace('solution.ts', 'mistakes/never-forwards.ts')

/** Grades a program that keeps all to itself; the run may be made smaller until `isEnough` says so of its nodes. */
async function gradeKeeper(grader: Grader, isEnough = (_nodes: number) => false, again?: Plan) {
  const events: GradeEvent[] = []
  const enough = new AbortController()
  const { report } = await grade({
    ...{ task, grader, file: wrong, seed: 1, now: () => 0 },
    sandbox: createInProcessSandbox({ [wrong]: storeOnlyProgram, [right]: solution }),
    shrinkSignal: enough.signal,
    ...(again && { rerunPlan: again }),
    onEvent(event) {
      events.push(event)
      if (event.kind === 'shrinking' && isEnough(event.trace.plan.nodes.length)) enough.abort()
    },
  })
  const sizes = events.flatMap((event) => (event.kind === 'shrinking' ? [event.failed.size?.nodes] : []))
  return { events, sizes, shown: report.checks.find(({ status }) => status === 'failed') }
}

/** Six nodes in a ring, of which one gets a value. */
const onRing = createTestGrader([], {
  featuredScenario: 'large',
  scenarios: createTestGrader().scenarios.filter(({ name }) => name === 'large'),
})

describe('while a program is graded', () => {
  it('what a run fails is told with the run, before all others are over', async () => {
    const { events } = await gradeKeeper(createTestGrader())
    const first = events.find((event) => event.kind === 'run')
    expect(first).toMatchObject({
      ...{ done: 1, runs: 2, trace: { plan: { scenario: 'small', seed: 1001 } } },
      failed: [
        {
          id: 'nothing-lost',
          name: 'Nothing is lost',
          scenario: 'small',
          seed: 1001,
          replay: '1.1-small-s1001',
        },
      ],
    })
    expect(first?.failed[0]?.message).toContain('42')
  })

  it('each smaller run that still fails is told, down to the one in the report', async () => {
    const { sizes, shown } = await gradeKeeper(onRing)
    expect([sizes[0], sizes.at(-1)]).toEqual([6, 2])
    expect(shown).toMatchObject({
      replay: '1.1-large-s1001-min',
      size: { nodes: 2 },
      shrunkFrom: { nodes: 6 },
    })
  })

  it('whoever has seen enough gets the smallest run so far', async () => {
    const { sizes, shown } = await gradeKeeper(onRing, (nodes) => nodes < 6)
    expect(sizes).toHaveLength(2)
    expect(sizes[1]).toBeGreaterThan(2)
    expect(shown).toMatchObject({ size: { nodes: sizes[1] }, shrunkFrom: { nodes: 6 } })
  })

  it('whoever wants no smaller run at all gets the one that failed', async () => {
    const { shown } = await gradeKeeper(onRing, () => true)
    expect(shown).toMatchObject({ replay: '1.1-large-s1001', size: { nodes: 6 } })
  })

  it('a run that was seen before is told before all others, and counts for nothing', async () => {
    const { plan } = markShrunkFrom(
      runLargeScenario(storeOnlyProgram),
      runSmallScenario(storeOnlyProgram, 77),
    ).trace
    const without = await gradeKeeper(createTestGrader())
    const { events, shown } = await gradeKeeper(createTestGrader(), undefined, plan)
    expect(events.map(({ kind }) => kind)).toEqual([
      ...['planned', 'again'],
      ...without.events.slice(1).map(({ kind }) => kind),
    ])
    expect(events[1]).toMatchObject({ trace: { plan }, failed: [{ replay: '1.1-small-s77-min' }] })
    expect(shown).toEqual(without.shown)
  })
})
