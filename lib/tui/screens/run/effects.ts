import { getRecordingLimit } from '../../../analysis/explain/explain.ts'
import type { CheckResult, Report } from '../../../report/report.ts'
import { mayHaveSlip } from '../../../report/slip.ts'
import { type AppStore, createEffect } from '../../kit/store/store.ts'
import { hasFailed } from './failures.ts'
import { getRun, getRunFile, sendToRun, setRun } from './slot.ts'
import { getReport } from './state.ts'

/** Adds the code to an explanation that the report doesn't have. It waits for the report, so that it can't slow grading. */
export function createWhyLoader({ services, dispatch, getState, events }: AppStore) {
  return createEffect(
    () => {
      const run = getRun(getState())
      return getReport(run) && run?.why?.isComplete === false && run.why.check
    },
    async (check, signal) => {
      const run = getRun(getState())
      const file = getReport(run)?.file
      const trace = run?.viewer?.network.trace
      if (file === undefined || trace === undefined) return
      // The explanation stands without its code, and the stepper reports the error.
      const recording = await services
        .recordCode(file, trace, getRecordingLimit(check), run?.task)
        .catch(() => undefined)
      if (signal.aborted) return
      events.emit('input')
      dispatch(sendToRun({ kind: 'why-recorded', check, recording }))
    },
  )
}

/** Explains a missed star only on request, so that a pass doesn't wait for it. */
export function showMissedStar(report: Report, star: CheckResult, { services, open, getState }: AppStore) {
  return open('Replaying the run that missed this star.', async () => {
    const { report: replayed, featuredRun: trace } = await services.replayStar(report, star)
    const check = replayed.checks.find(({ id, status }) => id === star.id && status === 'failed')
    const isCurrent = replayed.programHash === report.programHash && getReport(getRun(getState())) === report
    if (isCurrent && check && trace) return sendToRun({ kind: 'show-star', trace, check })
    return { kind: 'notice', text: 'This result is out of date. Press g to grade again.' }
  })
}

/** Runs the compiler from a grading's first failure, until another grading replaces it. */
export function createNameChecker({ services, dispatch, getState }: AppStore) {
  const getFile = () => getReport(getRun(getState()))?.file ?? getRunFile(getState())
  return createEffect(
    () => {
      const run = getRun(getState())
      if (run === undefined || run.compilerFindings || getFile() === undefined) return undefined
      const report = getReport(run)
      const isFailing = report
        ? mayHaveSlip(report)
        : run.outcome.kind === 'running' && run.completed.some(hasFailed)
      // Each grading has its own array of checks, which outlasts the changes to its state.
      return isFailing && run.checks
    },
    async (_, signal) => {
      const task = getRun(getState())?.task
      const file = getFile()
      const findings = task && file && (await services.checkNames({ task, file }, signal))
      if (findings && !signal.aborted) dispatch(setRun({ compilerFindings: findings }))
    },
  )
}
