import path from 'node:path'
import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../lib/course/track/solutions.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { type PlannedRun, planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { recordCode } from '../../../lib/runtime/sandbox/record-code.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { bundleOrThrow, setUpHarness } from './harness.ts'

const root = findPackageRoot()
const { sandbox } = await setUpHarness()

/** By default, only a sample is tested. Set ALL_PROGRAMS=1 to test every solution, variant and mistake. */
const sampleInterval = process.env.ALL_PROGRAMS === '1' ? 1 : 30
const programs = allTasks(loadTrack(root))
  .flatMap((task) =>
    [solutionFile(task), ...listPrograms(task, 'variants'), ...listPrograms(task, 'mistakes')].map(
      (file) => ({
        name: `${task.number} ${path.basename(file)}`,
        task,
        file,
      }),
    ),
  )
  .filter((_, index) => index % sampleInterval === 0)

it.each(programs)('$name has the same trace with instrumentation', async ({ task, file }) => {
  const runs = planRuns(await loadGrader(root, task), 1)
  // Prefer a run in which nodes talk to each other.
  const { plan } = runs.find(({ plan }) => plan.nodes.length > 2) ?? (runs[0] as PlannedRun)
  const bundle = await bundleOrThrow(file)
  const [trace] = (await runBundle(sandbox, bundle, [plan])) as [Trace]
  // `recordCode` compares the traces.
  const recording = await recordCode(sandbox, bundle, trace, { auditsWrites: true })
  if (recording.kind !== 'recorded') throw new Error(`${recording.reason}, after the end "${trace.end.kind}"`)
  const recordedSends = recording.calls.flatMap(({ sends }) => sends.map(({ eventId }) => eventId))
  const nodeSends = trace.events.filter((event) => event.kind === 'send' && plan.nodes.includes(event.src))
  expect(recordedSends).toEqual(nodeSends.map(({ id }) => id))
  expect(recording.calls.some(({ lines }) => lines.length > 0)).toBe(true)
})
