import path from 'node:path'
import { afterAll, assert, describe, expect, it } from 'vitest'
import { buildNetworkView, hasReplicaState } from '../../../lib/analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { runProblem } from '../../../lib/grading/lesson/run-problem.ts'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { unicodeSymbols } from '../../../lib/render/format/symbols.ts'
import { measureWidth } from '../../../lib/render/format/text.ts'
import { downsample } from '../../../lib/render/html/data/sampling.ts'
import { buildNetworkPicture, hasNetworkPicture } from '../../../lib/render/pictures/network/picture.ts'
import { renderNetworkPicture } from '../../../lib/render/pictures/network/picture-text.ts'
import { renderRunTable } from '../../../lib/render/pictures/table/run-table.ts'
import { createViewer, type RunViewerState } from '../../../lib/render/viewer/viewer-state.ts'
import { createCrashCheck } from '../../../lib/render/wording/crash-check.ts'
import type { CheckResult } from '../../../lib/report/report.ts'
import { failedChecks } from '../../../lib/report/report.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { isGeneratedPlan, planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import { observesReplicas } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'

const root = findPackageRoot()
const sandbox = new Sandbox(path.join(root, 'dist'), 1)
afterAll(() => sandbox.close())

const nameFiles = (files: string[]) => files.map((file) => ({ name: path.parse(file).name, file }))

async function gradeFile(
  task: Task,
  file: string,
  onRun: (trace: Trace) => void = () => {},
  maxGenerated = Infinity,
) {
  const grader = await loadGrader(root, task)
  const runs = planRuns(grader, 1)
  const omitted = runs.filter(({ plan }) => isGeneratedPlan(grader, plan)).slice(maxGenerated)
  return gradeRuns(
    {
      task,
      grader,
      file,
      seed: 1,
      // Tables show no code, so grading needn't record any.
      sandbox: { run: sandbox.run.bind(sandbox), search: sandbox.search.bind(sandbox) },
      now: () => 0,
      onEvent: (event) => event.kind === 'run' && onRun(event.trace),
    },
    runs.filter((run) => !omitted.includes(run)),
  )
}

/** These checks are about the replicas' state, so the table must mark a cell. */
const stateChecks = [
  'no-lost-values',
  'convergence',
  'delivery',
  'latency',
  'stays-removed',
  'siblings',
  'no-false-drops',
  'rejoin',
]

const topologyTasks = ['1.1', '1.2', '1.3', '3.1', '3.2', '3.3']

function expectNetworkToFit(task: Task, viewer: RunViewerState): void {
  expect(viewer.network.trace.plan.teachesTopology ?? false).toBe(topologyTasks.includes(task.number))
  if (!hasNetworkPicture(viewer)) return
  const canvas = { width: 76, height: 14, paint: paintPlain, symbols: unicodeSymbols }
  expect(renderNetworkPicture(buildNetworkPicture(viewer), canvas)).toBeDefined()
}

function expectMarked(task: Task, trace: Trace, check: CheckResult): void {
  const viewer = createViewer(trace, check)
  expectNetworkToFit(task, viewer)
  // Only a task that plots a number, or has no state, may observe it without a replica model.
  expect(trace.plan.replicas !== undefined).toBe(observesReplicas(trace.plan))
  if (!hasReplicaState(viewer.network)) return
  const { marks, rows } = buildTableFrame(viewer.network, viewer.at, { failure: viewer.focus })
  if (stateChecks.includes(check.id)) {
    expect(marks).not.toEqual([])
    expect(rows.flatMap(({ cells }) => cells).some(({ state, status }) => state && status === 'wrong')).toBe(
      true,
    )
  }

  for (const [width, height] of [
    [36, 6],
    [76, 14],
    [116, 30],
  ] as const) {
    const lines = renderRunTable(viewer, 'overview', {
      width,
      height,
      paint: paintPlain,
      symbols: unicodeSymbols,
    })
    expect(lines.length, lines.join('\n')).toBeLessThanOrEqual(height)
    expect(Math.max(...lines.map(measureWidth)), lines.join('\n')).toBeLessThanOrEqual(width)
  }
}

function listMarks(trace: Trace): string[] {
  const network = buildNetworkView(trace)
  if (!hasReplicaState(network)) return []
  const { changeTimes, end } = network.propagation
  return [...downsample(changeTimes, 12), end].flatMap((at) => {
    const { marks, headline } = buildTableFrame(network, at)
    return marks.length === 0
      ? []
      : `${trace.plan.scenario}, seed ${trace.plan.seed}, at ${at} ms: ${headline}`
  })
}

describe.each(allTasks(loadTrack(root)))('the table of task $number', (task) => {
  it('marks its problem', async () => {
    const { problem } = await loadGrader(root, task)
    assert(problem)
    const { trace, failure } = await runProblem(task, problem, { passed: new Map(), sandbox })
    expectMarked(task, trace, failure)
  })

  it.each(nameFiles(listPrograms(task, 'mistakes')))('marks the mistake $name', async ({ file }) => {
    const { report, featuredRun } = await gradeFile(task, file)
    assert(featuredRun)
    const check = createCrashCheck(report, featuredRun) ?? failedChecks(report)[0]
    assert(check)
    expectMarked(task, featuredRun, check)
  })

  // Set ALL_PROGRAMS=1 to test the variants too, and every generated run.
  const maxGenerated = process.env.ALL_PROGRAMS === '1' ? Infinity : 5
  const variants = process.env.ALL_PROGRAMS === '1' ? listPrograms(task, 'variants') : []
  it.each(nameFiles([solutionFile(task), ...variants]))(
    'marks nothing in any run of $name',
    async ({ file }) => {
      const marks: string[] = []
      const { report } = await gradeFile(
        task,
        file,
        (trace) => marks.push(...listMarks(trace).slice(0, 1)),
        maxGenerated,
      )
      expect(report.verdict).toBe('passed')
      expect(marks).toEqual([])
    },
  )
})
