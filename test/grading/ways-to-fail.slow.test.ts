import { join } from 'node:path'
import { afterAll, assert, describe, expect, it } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { grade, gradeRuns } from '../../lib/grading/grade/grade.ts'
import { replay } from '../../lib/grading/grade/replay.ts'
import type { GradeEvent } from '../../lib/report/grade-event.ts'
import { findLeadingCheck, type Report } from '../../lib/report/report.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { describeLead, getOfferedRun } from '../support/lead.ts'

const root = findPackageRoot()
const sandbox = new Sandbox(join(root, 'dist'), 1)
afterAll(() => sandbox.close())

async function getOptions(name: string, folder = join(root, 'test/programs')) {
  const task = resolveTask(name.slice(0, 3), { cwd: root })
  return {
    task,
    grader: await loadGrader(root, task),
    file: join(folder, name),
    seed: 1,
    sandbox,
    now: () => 0,
  }
}

const listCalls = ({ explanation }: Report) => explanation?.events[explanation.opensOn]?.calls ?? []
const listNotes = (report: Report) =>
  listCalls(report).flatMap(({ functions }) =>
    functions.flatMap(({ lines }) => lines.flatMap(({ notes }) => notes)),
  )

describe('a crash', () => {
  it.each([
    ['5.5-nan.ts', 'p.counts.n2 = NaN'],
    ['4.1-rpc-no-catch.ts', 'peer = "n1"'],
  ])('in %s is announced at once, and then shrunk and shown with its values', async (name, note) => {
    const events: GradeEvent[] = []
    const { report, featuredRun } = await grade({
      ...(await getOptions(name)),
      onEvent: (event) => events.push(event),
    })
    const first = events.find((event) => event.kind === 'shrinking')
    expect(first?.trace.plan.shrunkFrom).toBeUndefined()
    expect(first?.failed.message).toContain(`${name}:26:`)
    expect(report).toMatchObject({ verdict: 'threw', line: 26 })
    expect(featuredRun?.plan.nodes).toEqual(['n1', 'n2'])
    expect(listCalls(report)[0]?.keyLine.line).toBe(26)
    expect(listNotes(report)).toContain(note)
  })

  it.each([
    [
      'a promise that fails only after a timeout',
      '1.5-undefined-reply.ts',
      29,
      'caught NodeError: no reply to "sync" from n2 within 1000 ms',
    ],
    ["the observer's read", '4.3-stores-null.ts', 24, 'store = Map {t => null}'],
  ])('in %s shows the call that threw', async (_, name, line, note) => {
    const { report } = await grade(await getOptions(name))
    expect(listCalls(report)[0]?.keyLine.line).toBe(line)
    expect(listNotes(report)).toContain(note)
  })

  it("keeps its error and its line if the run can't be recorded", async () => {
    const { report } = await grade({
      ...(await getOptions('5.5-nan.ts')),
      sandbox: { run: sandbox.run.bind(sandbox) },
    })
    expect(report).toMatchObject({ verdict: 'threw', line: 26, frame: expect.any(String) })
    expect(report.explanation).toBeUndefined()
  })
})

it('shrinks and explains a missed star on request', async () => {
  const options = await getOptions('2.3-swallowed-typeerror.ts')
  const id = { task: '2.3', scenario: 'one-active', seed: 1001 }
  const { report } = await replay({ ...options, star: 'pull' }, id)
  expect(report.verdict).toBe('passed')
  expect(findLeadingCheck(report)).toMatchObject({ id: 'pull', size: { nodes: 2 } })
  expect(listNotes(report)).toContainEqual(expect.stringContaining('TypeError'))
  expect(getOfferedRun(report)).toEqual({ ...id, shrunk: false })
  await expect(replay({ ...options, star: 'push' }, id)).rejects.toMatchObject({ code: 'unknown-star' })
})

describe('a budget for one workload', () => {
  const id = { task: '3.3', scenario: 'long-values', seed: 1001 }

  it('is explained on that run', async () => {
    const options = await getOptions('3.3-resends-long-values.ts')
    const check = findLeadingCheck((await replay({ ...options, star: 'payload' }, id)).report)
    expect(check).toMatchObject({ id: 'payload', size: { nodes: 6 } })
    expect(check?.shrunkFrom).toBeUndefined()
  })

  it("doesn't judge a run that was shrunk for another check", async () => {
    const options = await getOptions('3.3-resends-long-values.ts')
    const run = planRuns(options.grader, 1).find(({ scenario }) => scenario.name === id.scenario)
    assert(run)
    const { report } = await replay(options, id, {
      ...run.plan,
      shrunkFor: { check: 'convergence', reason: 'lost' },
      shrunkFrom: { nodes: 25, requests: 50, faults: 0, messages: 1000 },
    })
    expect(report.verdict).toBe('passed')
    expect(report.checks.find(({ id }) => id === 'payload')?.status).toBe('skipped')
  })
})

it('leads with a small generated run instead of a large hand-written one', async () => {
  const options = await getOptions('1.5-size-digest.ts')
  const runs = planRuns(options.grader, 1).filter(
    ({ scenario, plan }) => ['lossy-grid', 'generated'].includes(scenario.name) && plan.seed === 1001,
  )
  const failedSizes: number[] = []
  const onEvent = (event: GradeEvent) => {
    if (event.kind === 'run' && event.failed.length > 0) failedSizes.push(event.trace.plan.nodes.length)
  }
  const { report } = await gradeRuns({ ...options, onEvent }, runs)
  expect(failedSizes).toContain(25)
  expect(findLeadingCheck(report)).toMatchObject({ scenario: 'generated', size: { nodes: 2 } })
})

it.each(['5.4-transfer-signs.js', '4.4-shrinks-twice.js', '3.3-shrunk-run-fails-twice.ts', '5.5-nan.ts'])(
  'the replay of %s repeats its report, with or without a saved plan',
  async (name) => {
    const options = await getOptions(name)
    const { report, featuredRun } = await grade(options)
    for (const plan of [featuredRun?.plan, undefined]) {
      const replayed = await replay(options, getOfferedRun(report), plan)
      expect(describeLead(replayed.report)).toEqual(describeLead(report))
    }
  },
)
