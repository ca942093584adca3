import { getReplicaModel } from '../../../analysis/replicas/models.ts'
import { maxBy } from '../../../common/collections.ts'
import { maxTickMs } from '../../../render/viewer/playback.ts'
import {
  advancePreview,
  createPreview,
  hasPreviewEnded,
  hasReadableData,
  isWorthPlaying,
  maxLiveEvents,
  type RunPreview,
  ratePreview,
  toPreview,
} from '../../../render/viewer/preview.ts'
import { createViewer } from '../../../render/viewer/viewer-state.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { findRequired, isSameRun } from './failures.ts'
import type { CompletedRun, RunState } from './state.ts'

// Runs finish faster than anyone can watch, so the screen plays a few of them, one after another. A preview ends with
// the grading, so a result never waits for it.

/** Reacts to a finished run. The first failure is played at once, and so is a much larger cluster. */
export function previewRun(run: RunState, trace: Trace): RunState {
  const { preview, viewer, rerun } = run
  // If the last failure persists, the learner has seen it play, and wants to know what changed.
  if (run.isPreviewSkipped || rerun?.focus) return run
  if (viewer?.focus) {
    if (viewer.network.trace !== trace) return run
    // A passing run mustn't play on under a failure that has no table of its own.
    if (!getReplicaModel(trace.plan)) return { ...run, preview: undefined }
    return preview || ratePreview(trace) > 0 ? show(run, toPreview(viewer)) : run
  }
  const showsFix = preview !== undefined && preview.source === rerun?.network.trace
  if (showsFix || trace.end.kind !== 'finished' || !hasReadableData(trace)) return run
  const previewToBeat = preview?.isRepeat ? undefined : preview
  return isWorthPlaying(trace, previewToBeat) ? show(run, createPreview(trace)) : run
}

/** When a preview ends, another follows for as long as grading lasts. */
export function tickPreview(run: RunState, elapsedMs: number): RunState {
  if (run.preview === undefined) return run
  const preview = advancePreview(run.preview, Math.min(elapsedMs, maxTickMs))
  if (!hasPreviewEnded(preview)) return { ...run, preview }
  const next = pickNextRun(run)
  if (next?.trace) return show(run, createPreview(next.trace, findRequired(next.failed)))
  return { ...run, preview: { ...toPreview(preview.viewer, preview.source), isRepeat: true } }
}

/** Shows the first failure or, until there is one, lets the learner explore the run that was playing. */
export function skipPreview(run: RunState): RunState {
  const { preview, viewer } = run
  const skipped = { ...run, preview: undefined, isPreviewSkipped: true }
  const isWholeRun = preview?.source === preview?.viewer.network.trace
  if (!preview || !isWholeRun || viewer?.focus || run.rerun) return skipped
  return {
    ...skipped,
    viewer: { ...createViewer(preview.source, undefined), at: preview.viewer.at, isPlaying: true },
  }
}

function show(run: RunState, preview: RunPreview): RunState {
  const { scenario, seed } = preview.source.plan
  return { ...run, preview, previewed: [...run.previewed, { scenario, seed }] }
}

/** Prefers a scenario that hasn't been played. After a failure, it picks only failing runs that are quick to index. */
function pickNextRun({ completed, previewed, viewer }: RunState): CompletedRun | undefined {
  const candidates = completed.filter((run) => {
    const { trace, failed, outcome } = run
    if (!trace || ratePreview(trace) === 0 || previewed.some((other) => isSameRun(run, other))) return false
    return viewer?.focus
      ? findRequired(failed) && trace.events.length <= maxLiveEvents
      : outcome === 'holds' && hasReadableData(trace)
  })
  const unseen = candidates.filter(({ scenario }) => previewed.every((other) => other.scenario !== scenario))
  const rate = (run: CompletedRun) =>
    (run.trace ? ratePreview(run.trace) : 0) * (unseen.includes(run) ? 2 : 1)
  return maxBy(candidates, rate)
}

/** The checklist and the table stay until there's a result to read, or until the learner looks at a run. */
export function showsGrading({ preview, outcome, isPreviewSkipped, viewer }: RunState): boolean {
  if (preview !== undefined) return true
  const isViewingRun = isPreviewSkipped || viewer?.focus
  return outcome.kind === 'running' && !isViewingRun
}
