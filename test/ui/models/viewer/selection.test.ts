import path from 'node:path'
import { afterAll, assert, beforeAll, describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { listPrograms } from '../../../../lib/course/track/solutions.ts'
import { getSubject, type Step } from '../../../../lib/grading/checks/steps.ts'
import { grade } from '../../../../lib/grading/grade/grade.ts'
import { loadGrader } from '../../../../lib/grading/grader/load-grader.ts'
import { runIdForPlan } from '../../../../lib/grading/report/run-id.ts'
import { recordCode } from '../../../../lib/runtime/recording/record-code.ts'
import { Sandbox } from '../../../../lib/runtime/sandbox/sandbox.ts'
import { isClient } from '../../../../lib/simulator/protocol/message.ts'
import type { Trace } from '../../../../lib/simulator/trace/trace.ts'
import { sampleAt } from '../../../../lib/ui/html/player/run-data.ts'
import { buildReportRun } from '../../../../lib/ui/html/report-section.tsx'
import { hasReplicaState } from '../../../../lib/ui/models/cluster/network-view.ts'
import { getNodeMarker } from '../../../../lib/ui/models/cluster/node-marker.ts'
import { countTraffic } from '../../../../lib/ui/models/cluster/traffic.ts'
import { isIdleTimer } from '../../../../lib/ui/models/code/idle-timers.ts'
import { buildPropagationModel } from '../../../../lib/ui/models/table/build-table.ts'
import { rewindToStep } from '../../../../lib/ui/models/viewer/rewind.ts'
import {
  getMarkedRow,
  getSelectedRow,
  getTableCursor,
  type RunViewerState,
} from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { getReport, type RunState } from '../../../../lib/ui/terminal/state/run.ts'
import { getCodeView, syncCodeTab } from '../../../../lib/ui/terminal/state/run-code.ts'
import { getDiagnosis, listFailures } from '../../../../lib/ui/terminal/state/run-failures.ts'
import { reduceRun, startRun } from '../../../../lib/ui/terminal/state/run-reduce.ts'
import { bundleOrThrow } from '../../../runtime/sandbox/harness.ts'

const root = findPackageRoot()
const sandbox = new Sandbox(path.join(root, 'dist'), 1)
afterAll(() => sandbox.close())

/** One program for each kind of pane. Set ALL_PROGRAMS=1 to test every mistake. */
const sample = [
  '1.1 never-forwards',
  '1.5 fire-and-forget',
  '2.4 stale-digest',
  '2.5 evicts-peers',
  '2.5 excessive-hop-delay',
  '3.2 premature-ack',
  '4.2 add-clears-tombstone',
  '4.4 merge-drops-siblings',
  '5.1 no-suspicion-period',
  '5.5 double-counting',
]
const programs = allTasks(loadTrack(root))
  .flatMap((task) =>
    listPrograms(task, 'mistakes').map((file) => ({
      name: `${task.number} ${path.parse(file).name}`,
      task,
      file,
    })),
  )
  .filter(({ name }) => process.env.ALL_PROGRAMS === '1' || sample.includes(name))

it('finds every program of the sample', () => {
  expect(programs.map(({ name }) => name)).toEqual(expect.arrayContaining(sample))
})

describe.each(programs)('$name', ({ task, file }) => {
  let graded: RunState
  let featured: Trace
  /** The screen at each step of the failure, reached with the arrow keys. */
  const screens: { run: RunState; viewer: RunViewerState; step: Step; index: number }[] = []

  beforeAll(async () => {
    graded = startRun(task.number, 0)
    const { featuredRun } = await grade({
      task,
      grader: await loadGrader(root, task),
      file,
      seed: 1,
      sandbox,
      now: () => 0,
      onEvent: (event) => {
        graded = reduceRun(graded, { kind: 'event', event, autoplay: false })
      },
    })
    assert(featuredRun)
    featured = featuredRun
    const recording = await recordCode(sandbox, await bundleOrThrow(file), featured)
    graded = reduceRun(graded, { kind: 'code-recording', trace: featured, recording })
    const steps = getViewer(graded).explanation?.check.steps ?? []
    assert(steps.length > 0)
    let run = steps.reduce((state) => reduceRun(state, { kind: 'step', by: -1 }), graded)
    for (const [index, step] of steps.entries()) {
      const event = featured.events[step.eventId ?? -1]
      const node = event ? getSubject(event).node : step.node
      screens.push({ run, viewer: rewindToStep(getViewer(run)), step: { ...step, node }, index })
      run = reduceRun(run, { kind: 'step', by: 1 })
    }
  })

  it('opens on one of its steps', () => {
    expect(screens.map(({ viewer }) => getSelection(viewer))).toContainEqual(getSelection(getViewer(graded)))
  })

  it("selects each step's time, node and value", () => {
    for (const { viewer, step, index } of screens) {
      const isTracked =
        !viewer.chart && viewer.network.propagation.values.some(({ value }) => value === step.value)
      expect(getSelection(viewer), step.text).toMatchObject({
        step: index,
        at: step.at,
        ...(step.node && { node: step.node }),
        ...(isTracked && { value: step.value }),
      })
    }
  })

  it('shows in the table and the network what the trace says at each step', () => {
    for (const { viewer, step } of screens) {
      const { network, flow, node } = viewer
      if (!hasReplicaState(network) || flow.value === undefined) continue
      const cursor = getTableCursor(viewer)
      const { noun, columns, focusColumn, getCell } = buildPropagationModel(network, cursor)
      const { value, record } = flow.value
      // One instant can hold both a learn and a forget, so those steps speak for themselves.
      const isChange = step.value === value && (step.kind === 'learn' || step.kind === 'forget')
      const isStored = isChange ? step.kind === 'learn' : replayPresence(featured, node, value, step)
      const marker = getNodeMarker(network, flow, node, cursor.at)
      expect(cursor).toMatchObject({ at: step.at, node })
      if (marker !== 'down' && marker !== 'paused')
        expect(['origin', 'present'].includes(marker), step.text).toBe(isStored)
      if (noun === 'key') expect(columns[focusColumn]?.label).toBe(JSON.stringify(record?.key))
      if (noun !== 'value') continue
      expect(network.propagation.values[focusColumn]?.value).toBe(value)
      const { state, changedAt } = getCell(node, focusColumn)
      const unexpected = ['resurrected', 'wrong']
      const hasArrivedLate = state === 'late' && changedAt !== undefined
      expect(['origin', 'present', 'stale', ...unexpected].includes(state) || hasArrivedLate, step.text).toBe(
        isStored,
      )
      const expected = step.comparison?.rows.find(({ role }) => role === 'expected')?.element
      if (expected)
        expect(expected === 'absent' ? unexpected : ['missing', 'lost'], step.text).toContain(state)
    }
  })

  it("shows the code behind each step's event, or else the node's latest code", () => {
    for (const { run, viewer, step } of screens) {
      const view = getCodeView(run)
      // A run can be too large to record.
      if (view === undefined) continue
      const shown = view.steps[view.index]
      const event = featured.events[step.eventId ?? -1]
      expect(shown?.node ?? viewer.node, step.text).toBe(step.node ?? viewer.node)
      if (step.source) expect(view.line?.line, step.text).toBe(step.source.line)
      const request =
        event?.kind === 'send' && isClient(event.src) && viewer.network.index.sent[event.message]
      const [delivery] = request
        ? request.deliveries
        : event?.kind === 'deliver' && !isClient(event.dest)
          ? [event]
          : []
      if (delivery) expect(shown?.eventId, step.text).toBe(delivery.id)
      else expect(shown?.at, step.text).toBe(view.steps.findLast(({ at }) => at <= step.at)?.at)
      if (event?.kind === 'send' && !request)
        expect(
          shown?.sends.map(({ eventId }) => eventId),
          step.text,
        ).toContain(event.id)
    }
  })

  it('never opens the Code tab on an idle timer, and moves the clock and the node with it', () => {
    for (const { run, step } of screens) {
      const opened = syncCodeTab(run, { ...run, tab: 'Code' })
      const view = getCodeView(opened)
      const shown = view?.steps[view.index]
      if (shown === undefined) continue
      expect(isIdleTimer(shown), step.text).toBe(false)
      if (opened.viewer !== run.viewer)
        expect(opened.viewer).toMatchObject({ at: shown.at, node: shown.node })
    }
  })

  if (file.endsWith('merge-drops-siblings.ts'))
    it("doesn't count an ignored version as a duplicate", () => {
      const { network, node, at } = getViewer(graded)
      expect(countTraffic(network, node, at).duplicates).toBe(0)
    })

  it('selects the message that a step delivers', () => {
    for (const { viewer, step } of screens) {
      const event = featured.events[step.eventId ?? -1]
      if (event?.kind === 'deliver')
        expect(viewer.diagram.rows[getSelectedRow(viewer)], step.text).toMatchObject({
          event: { message: event.message },
        })
    }
  })

  it('marks no message away from the clock', () => {
    for (const { viewer, step } of screens)
      expect(viewer.diagram.rows[getMarkedRow(viewer) ?? -1]?.at ?? step.at, step.text).toBe(step.at)
  })

  it("selects a step when the Code tab returns to the step's time", () => {
    for (const { run, viewer, step } of screens) {
      const view = getCodeView(run)
      if (!step.node || view?.steps[view.index]?.at !== step.at || view.index === 0) continue
      const back = reduceRun(reduceRun(run, { kind: 'code-step', by: -1 }), { kind: 'code-step', by: 1 })
      expect(viewer.explanation?.steps[getViewer(back).step ?? -1]?.at, step.text).toBe(step.at)
    }
  })

  it('shows the same selection in the HTML report', () => {
    const [report, opened] = [getReport(graded), getViewer(graded)]
    assert(report)
    const page = buildReportRun(report, featured, opened.explanation?.check, undefined)
    expect(page.initial).toEqual({ at: opened.at, step: opened.step })
    for (const { viewer, step, index } of screens) {
      const { at, node, view } = page.steps[index] ?? {}
      expect({ at, node }).toEqual({ at: step.at, node: step.node })
      if (page.table === undefined || viewer.flow.value === undefined) continue
      const model = buildPropagationModel(viewer.network, getTableCursor(viewer))
      const { focusColumn, rows } = view?.table ?? page.table
      const cells = rows.find((row) => row.node === viewer.node)?.cells[focusColumn]
      expect(sampleAt(cells ?? [], step.at)?.[0], step.text).toBe(
        model.getCell(viewer.node, model.focusColumn).state,
      )
    }
  })

  it('shows the diagnosis and the steps only with the run that they describe', () => {
    expect(getViewer(graded).network.trace).toBe(featured)
    expect(getDiagnosis(graded)).toEqual(getReport(graded)?.mistakes[0])
    const counts = { 'cycle-failure': listFailures(graded).length, 'cycle-run': graded.completed.length }
    for (const kind of ['cycle-failure', 'cycle-run'] as const) {
      let run = graded
      for (let presses = 0; presses < counts[kind]; presses++) {
        run = reduceRun(run, { kind, by: 1 })
        const { network, explanation } = getViewer(run)
        const replay = explanation?.check.replay
        if (replay) expect(runIdForPlan(task.number, network.trace.plan)).toBe(replay)
        if (getDiagnosis(run)) expect(network.trace === featured).toBe(true)
      }
    }
  })
})

function getViewer({ viewer }: RunState): RunViewerState {
  assert(viewer)
  return viewer
}

function getSelection({ step, at, node, flow }: RunViewerState) {
  return { step, at, node, value: flow.value?.value }
}

/** Reads the raw events, so that it doesn't share a bug with the view models. */
function replayPresence(
  { events }: Trace,
  node: string,
  value: Step['value'],
  { at, eventId = -1 }: Step,
): boolean {
  const own = events[eventId]
  const request = own?.kind === 'send' && isClient(own.src) ? own : undefined
  const handled =
    events.find((event) => request && event.kind === 'deliver' && event.cause === request.id) ?? own
  const last = events.findLast(
    (event) =>
      (event.at < at || (event.at === at && (event.cause ?? event.id) <= (handled?.id ?? Infinity))) &&
      (event.kind === 'crash' ||
        ((event.kind === 'learn' || event.kind === 'forget') && event.value === value)) &&
      event.node === node,
  )
  return last?.kind === 'learn'
}
