import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import { replay } from '../../lib/grading/grade/replay.ts'
import type { Report } from '../../lib/report/report.ts'
import { parseRunId, type RunId } from '../../lib/report/run-id.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'
import { readProgram } from '../support/program-files.ts'
import { gradeAsJson } from './in-process.ts'
import { createTempDir } from './workbench.ts'

// Buggy programs about which an earlier report said something false. A name starts with the task number.

const harness = await setUpHarness()

const createOptions = (name: string) => harness.createGradeOptions(name.slice(0, 3), readProgram(name))

/** Grades without shrinking, on all scenarios or only on one. */
async function diagnose(name: string, only?: string) {
  const options = await createOptions(name)
  const runs = planRuns(options.grader, 1).filter(({ scenario }) => (only ?? scenario.name) === scenario.name)
  return (await gradeRuns(options, runs)).report
}

const listFailures = ({ checks }: Report) => checks.filter(({ status }) => status === 'failed')

const listSlugs = ({ mistakes }: Report) => mistakes.map(({ slug }) => slug)

it.each([
  ['1.5-ack-clears-outbox', 'convergence', 'partitioned-mesh'],
  ['2.4-acked-deltas', 'idle-traffic', 'large-set'],
  ['4.3-clock-ignores-counter', 'writes-win', undefined],
])('%s fails %s without being mistaken for a similar bug', async (name, id, scenario) => {
  const report = await diagnose(name, scenario)
  expect(listFailures(report).map(({ id }) => id)).toContain(id)
  expect(listSlugs(report)).toEqual([])
})

it("cites the same node's choices in a biased selection and in its diagnosis", async () => {
  const options = await createOptions('2.1-first-k-peers')
  const runs = planRuns(options.grader, 1).filter(({ scenario }) => scenario.name === 'mesh-5')
  const { report, featuredRun } = await gradeRuns(options, runs)
  expect(listSlugs(report)).toEqual(['fixed-peers'])
  const cited = featuredRun?.events[report.mistakes[0]?.eventIds?.[0] ?? -1]
  expect(cited).toMatchObject({ src: listFailures(report)[0]?.steps?.[0]?.node })
})

it("blames a write's timestamp, and not the node for storing that write", async () => {
  const report = await diagnose('4.3-overwrite-reuses-timestamp')
  expect(listFailures(report).map(({ id }) => id)).toEqual(['writes-win'])
  expect(listSlugs(report)).toEqual(['lost-epsilon'])
})

describe('a digest that omits values', () => {
  it("fails to converge, but doesn't bring a value back", async () => {
    const report = await diagnose('4.5-digest-ignores-values', 'replicas-5')
    expect(listFailures(report).map(({ id }) => id)).toEqual(['convergence'])
  })

  it("is shown even if the values can't be found in messages", async () => {
    const [failure] = listFailures(await diagnose('4.5-digest-ignores-values', 'lookalikes'))
    expect(failure?.steps?.filter(({ kind, link }) => kind === 'deliver' && link)).toHaveLength(2)
  })
})

describe('an ack that deletes a newer entry', () => {
  const name = '4.2-ack-deletes-newer-entry'

  it('takes effect after the remove, in the report and in both kinds of replay', async () => {
    const cwd = createTempDir()
    writeFileSync(join(cwd, 'program.ts'), readProgram(name))
    const { report } = await gradeAsJson(['4.2', '--file', 'program.ts', '--seed', '1'], { cwd })
    const [{ steps = [], replay: id = '' } = {}] = listFailures(report)
    expect(steps.map(({ kind }) => kind)).toEqual(['send', 'send', 'deliver', 'missing'])
    const ack = report.explanation?.events.find(({ eventId }) => eventId === steps[2]?.eventId)
    expect(ack?.changes).toContainEqual(expect.objectContaining({ isVariable: true }))
    const options = await createOptions(name)
    const rebuilt = await replay(options, parseRunId(id) as RunId)
    const saved = await replay(options, parseRunId(id) as RunId, rebuilt.featuredRun?.plan)
    for (const replayed of [rebuilt.report, saved.report]) {
      expect(replayed.mistakes).toEqual(report.mistakes)
      expect(listFailures(replayed)[0]?.steps?.map(({ at }) => at)).toEqual(steps.map(({ at }) => at))
    }
  })
})

it('replays a diagnosis that the other runs support', async () => {
  const options = await createOptions('4.3-overwrite-reuses-timestamp')
  const run = { task: '4.3', scenario: 'clock-jump', seed: 1001, shrunk: true }
  const rebuilt = await replay(options, run)
  const saved = await replay(options, run, rebuilt.featuredRun?.plan)
  expect(listSlugs(saved.report)).toEqual(['lost-epsilon'])
  expect(saved.report.mistakes).toEqual(rebuilt.report.mistakes)
})

it("doesn't blame a restarted node's recovery for a value that only its peers lack", async () => {
  const report = await diagnose('1.3-cursor-survives-restart', 'generated-restarts')
  expect(listFailures(report)[0]?.id).toBe('convergence')
})

it('traces a missing copy to the node that received the value and discarded it', async () => {
  const [failure] = listFailures(await diagnose('3.1-discards-by-watermark', 'disconnected'))
  expect(failure?.reason).toBe('missing-copy')
  expect(failure?.steps?.at(-1)).toMatchObject({ kind: 'deliver', node: 'n2' })
})

it('judges every check of a replay on the shrunk run that it shows', async () => {
  const options = await createOptions('1.4-batch-of-one-waits')
  const { report } = await replay(options, { task: '1.4', scenario: 'configured', seed: 1001, shrunk: true })
  expect(listFailures(report).map(({ id }) => id)).toEqual(['no-lost-values', 'flush-delay'])
})

it("doesn't say that a message carried the element 0 if its 0 may be a cursor", async () => {
  const [failure] = listFailures(await diagnose('4.1-drops-zero', 'lookalikes'))
  const messages = failure?.steps?.filter(({ kind, link }) => kind === 'deliver' && link)
  expect(failure?.value).toBe(0)
  expect(messages?.map(({ value }) => value)).toEqual([undefined, undefined, undefined])
})
