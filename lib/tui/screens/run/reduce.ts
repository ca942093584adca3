import type { ProblemRun } from '../../../grading/lesson/run-problem.ts'
import { type PlaybackAction, reducePlayback } from '../../../render/viewer/playback.ts'
import { maxLiveEvents } from '../../../render/viewer/preview.ts'
import { cycle, type RunViewerAction, reduceViewer } from '../../../render/viewer/viewer-actions.ts'
import { createRerunViewer, createViewer, type RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { CheckResult, Report } from '../../../report/report.ts'
import { crashCheckId } from '../../../rules/checks/crash-steps.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { ExampleState } from '../../kit/store/example-state.ts'
import type { WhyAction } from '../../kit/store/why-state.ts'
import { getShownExample } from './display.ts'
import { findRequired, isSameRun, listFailingRuns } from './failures.ts'
import { previewRun, skipPreview, tickPreview } from './preview.ts'
import {
  getActiveTab,
  type LastGradingResult,
  listPlaybackTabs,
  listTabs,
  type RunState,
  type RunTab,
} from './state.ts'
import { reduceWhy, syncWhy } from './why-state.ts'

export type RunAction =
  | { kind: 'event'; event: GradeEvent; autoplay: boolean }
  | { kind: 'ended'; outcome: Exclude<RunState['outcome'], { kind: 'running' }> }
  | { kind: 'set'; changes: Partial<RunState> }
  | { kind: 'example-loaded'; loaded: Partial<ExampleState> }
  | { kind: 'example-playback'; action: PlaybackAction }
  | { kind: 'show-rerun' | 'skip-preview' | 'play-from-start' }
  | { kind: 'cycle-tab' | 'cycle-failure' | 'cycle-run'; by: 1 | -1 }
  | { kind: 'show-star'; trace: Trace; check: CheckResult }
  | WhyAction
  | RunViewerAction

/** Limits retained traces to a few hundred megabytes. */
const maxRetainedEvents = 600_000

export function startRun(task: string, lastViewer?: RunViewerState): RunState {
  return {
    task,
    animatedMs: 0,
    checks: [],
    plannedRuns: 0,
    completed: [],
    outcome: { kind: 'running' },
    previous: lastViewer?.focus && lastViewer,
    isPinned: false,
    tableSource: 'viewer',
    tableMode: 'overview',
    previewed: [],
    isPreviewSkipped: false,
  }
}

/** Shows the task's problem, and plays it from the start if `autoplay` is set. */
export function startProblemRun(
  task: string,
  { run: { program }, viewer }: { run: ProblemRun; viewer: RunViewerState },
  autoplay: boolean,
): RunState {
  const paused = syncWhy({ ...startRun(task), outcome: { kind: 'problem', program }, viewer })
  return autoplay ? playFromStart(paused, listPlaybackTabs(paused).at(-1)) : paused
}

function playFromStart(run: RunState, tab: RunTab | undefined): RunState {
  if (run.viewer === undefined || tab === undefined) return run
  const rewound = reduceViewer(run.viewer, { kind: 'seek', to: 'start' })
  const playing = { ...run, tab, isPinned: true, viewer: { ...rewound, isPlaying: true } }
  // The viewer takes over if the example turns out to be unavailable.
  return reduceExample(playing, { kind: 'seek', to: 'start' }, { kind: 'toggle-play' })
}

function reduceExample(run: RunState, ...actions: PlaybackAction[]): RunState {
  const example = getShownExample(run)
  if (example?.playback === undefined) return run
  return { ...run, example: { ...example, playback: actions.reduce(reducePlayback, example.playback) } }
}

function showDeferredRun(run: RunState): RunState {
  if (run.deferredRun === undefined) return run
  return { ...run, viewer: createViewer(run.deferredRun, undefined), deferredRun: undefined }
}

export function reduceRun(run: RunState, action: RunAction): RunState {
  return syncWhy(applyRunAction(run, action))
}

function applyRunAction(run: RunState, action: RunAction): RunState {
  const { viewer } = run
  switch (action.kind) {
    case 'event':
      return applyGradeEvent(run, action.event, action.autoplay)
    case 'ended':
      return run.outcome.kind === 'running' ? { ...run, outcome: action.outcome, preview: undefined } : run
    case 'tick': {
      if (getShownExample(run)) return reduceExample(run, action)
      const animatedMs = run.animatedMs + action.elapsedMs
      const advanced = viewer?.isPlaying ? reduceViewer(viewer, action) : viewer
      return tickPreview({ ...run, animatedMs, viewer: advanced }, action.elapsedMs)
    }
    case 'cycle-tab': {
      const shown = showDeferredRun(run)
      const tab = cycle(listTabs(shown), getActiveTab(shown), action.by)
      return { ...shown, tab, overlay: undefined }
    }
    case 'play-from-start': {
      const shown = showDeferredRun(run)
      return playFromStart(shown, listPlaybackTabs(shown)[0])
    }
    case 'set':
      return { ...run, ...action.changes }
    case 'example-loaded':
      return { ...run, example: run.example && { ...run.example, ...action.loaded } }
    case 'example-playback':
      return reduceExample(run, action.action)
    case 'skip-preview':
      return skipPreview(run)
    case 'show-rerun':
      return {
        ...run,
        viewer: run.rerun ?? viewer,
        isPinned: true,
        tab: 'Table',
        tableSource: 'viewer',
        deferredRun: undefined,
      }
    case 'cycle-failure': {
      const findings = listFailingRuns(run)
      const shown = findings.find(
        ({ check, trace }) => check.id === viewer?.focus?.check.id && trace === viewer.network.trace,
      )
      const next = cycle(findings, shown, action.by)
      return next ? { ...pinRun(run, next.trace, next.check), tab: 'Why' } : run
    }
    case 'show-star':
      return { ...pinRun(run, action.trace, action.check), tab: 'Why' }
    case 'cycle-run': {
      const retained = run.completed.filter(({ trace }) => trace)
      const shown = retained.find((other) => isSameRun(other, viewer?.network.trace.plan))
      const next = cycle(retained, shown, action.by)
      return next?.trace ? pinRun(run, next.trace, findRequired(next.failed)) : run
    }
    case 'why-select':
    case 'why-zoom':
    case 'why-recorded':
      return reduceWhy(run, action)
    default:
      return viewer ? { ...run, isPinned: true, viewer: reduceViewer(viewer, action) } : run
  }
}

export function isAnimating(run: RunState | undefined): boolean {
  const example = getShownExample(run)
  if (example) return example.playback?.isPlaying === true
  return run?.outcome.kind === 'running' || run?.viewer?.isPlaying === true
}

export function isShrinking(run: RunState | undefined): boolean {
  return run?.outcome.kind === 'running' && run.smallest !== undefined
}

function applyGradeEvent(run: RunState, event: GradeEvent, autoplay: boolean): RunState {
  switch (event.kind) {
    case 'planned':
      return { ...run, plannedRuns: event.runs, checks: event.checks, isStub: event.isStub, stage: undefined }
    case 'rerun': {
      const { trace, failed } = event
      const { previous } = run
      if (previous === undefined || run.isStub) return run
      // A star counts only if the learner was working on it.
      const check = findRequired(failed) ?? failed.find(({ id }) => id === previous.focus?.check.id)
      const viewer = createRerunViewer(trace, check, previous)
      const playback = autoplay && !check && { at: viewer.timeline[0]?.at ?? 0, isPlaying: true }
      const shown = { ...run, rerun: viewer, viewer: { ...viewer, ...playback } }
      return autoplay ? previewRun(shown, trace) : shown
    }
    case 'run': {
      if (run.isStub) return run
      const shown = showLiveRun(recordRun(run, event), event, autoplay)
      return autoplay ? previewRun(shown, event.trace) : shown
    }
    case 'traffic':
    case 'repeating':
      return run
    case 'verdict':
      return { ...run, earlyVerdict: event, stage: undefined }
    case 'stage':
      return { ...run, stage: event.stage }
    case 'shrinking': {
      const { trace, failed: check } = event
      const shrinking = { ...run, smallest: { trace, check } }
      // This is the first event that has a crash's error.
      const isNewCrash = check.id === crashCheckId && run.smallest === undefined
      return isNewCrash ? { ...shrinking, preview: undefined, viewer: createViewer(trace, check) } : shrinking
    }
    case 'done':
      // Grading skips the remaining runs after a failure.
      return showReport(
        {
          ...dropOverruledRerun(run, event.report),
          plannedRuns: run.completed.length,
        },
        event,
        autoplay,
      )
  }
}

type EventOf<Kind> = Extract<GradeEvent, { kind: Kind }>

function recordRun(run: RunState, { trace, outcome, failed, held, runs }: EventOf<'run'>): RunState {
  const { scenario, seed } = trace.plan
  const eventCount = run.completed.reduce(
    (sum, other) => sum + (other.trace?.events.length ?? 0),
    trace.events.length,
  )
  const isRetained = eventCount <= maxRetainedEvents || outcome === 'fatal' || failed.length > 0
  const completed = { scenario, seed, failed, held, outcome, trace: isRetained ? trace : undefined }
  return { ...run, plannedRuns: runs, completed: [...run.completed, completed] }
}

/** Shows the first failure immediately. Until then, plays the latest run whenever there's nothing else to watch. */
function showLiveRun(run: RunState, { trace, failed }: EventOf<'run'>, autoplay: boolean): RunState {
  const check = findRequired(failed)
  const { viewer } = run
  if (run.isPinned || viewer?.focus) return run
  const isIdle =
    !viewer?.isPlaying || (viewer.network.trace.plan.nodes.length === 1 && trace.plan.nodes.length > 1)
  const shouldPlay = isIdle && !run.preview && trace.events.length <= maxLiveEvents
  return check || shouldPlay ? { ...run, viewer: createViewer(trace, check, { autoplay }) } : run
}

/** Only the graded runs decide a star, so a program can earn one that it still misses in a shrunk run. */
function dropOverruledRerun(run: RunState, { checks }: Report): RunState {
  const missed = run.rerun?.focus?.check.id
  const isEarned = checks.some(
    ({ id, required, status }) => id === missed && !required && status === 'passed',
  )
  return isEarned ? { ...run, rerun: undefined, viewer: undefined } : run
}

function showReport(run: RunState, { report, featuredRun }: EventOf<'done'>, autoplay: boolean): RunState {
  if (report.isStub) return { ...run, outcome: { kind: 'graded', report } }
  const smallest = featuredRun && { trace: featuredRun, check: run.smallest?.check }
  const example = report.verdict === 'passed' ? { result: undefined, playback: undefined } : undefined
  const graded: RunState = {
    ...run,
    smallest,
    example,
    preview: undefined,
    outcome: { kind: 'graded', report },
  }
  const [failure] = listFailingRuns(graded)
  const { focus, isChangedRerun } = run.viewer ?? {}
  // A rerun has no diagnosis, and wasn't shrunk for this program, so the report's own failure replaces it.
  const isWorkingOnStar = isChangedRerun && !failure && !focus?.check.required
  const keepsFailingRun = run.isPinned || isWorkingOnStar
  // A fixed run stays on display only if the learner is using it and nothing else fails.
  const keepsFixedRun = run.isPinned && isChangedRerun && !failure
  const keepsViewer = focus ? keepsFailingRun : keepsFixedRun
  const trace = failure?.trace ?? featuredRun
  if (keepsViewer || !trace) return graded
  const tableSource = example ? 'example' : 'viewer'
  const unpinned: RunState = { ...graded, isPinned: false, tableSource, overlay: undefined }
  if (run.viewer && trace.events.length > maxLiveEvents && getActiveTab(graded) === 'Debrief')
    return { ...unpinned, viewer: { ...run.viewer, isPlaying: false }, deferredRun: trace }
  const viewer = createViewer(trace, failure?.check, { autoplay: autoplay && !report.debrief })
  return { ...unpinned, viewer }
}

function pinRun(run: RunState, trace: Trace, check: CheckResult | undefined): RunState {
  return {
    ...run,
    isPinned: true,
    overlay: undefined,
    tableSource: 'viewer',
    viewer: createViewer(trace, check),
    deferredRun: undefined,
  }
}

/** The state of a grading that finished earlier, or elsewhere. */
export function restoreRun(result: LastGradingResult): RunState {
  return reduceRun(startRun(result.report.task), {
    kind: 'event',
    event: { kind: 'done', ...result },
    autoplay: false,
  })
}
