import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import { type ExitSite, type RunEnd, unhandledRejectionLabel } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { type AttemptOptions, type AttemptResult, maxResidentBytes, runAttempt } from './attempt.ts'
import type { RunnerStep, WatchMode } from './ipc.ts'
import { memoryLimitBytes, memoryLimitMb } from './limits.ts'
import type { RunnerProcess } from './runner-process.ts'
import { type Bundle, resolveStack } from './source-location.ts'

/** So much processor time without a word calls for a closer look. */
const suspectAfterMs = 500
/** So much of it in a single step, and the step is one that does not come back. */
const stuckAfterMs = 2000

/** A finished trial, and the process that can take another, if one can. */
export type TrialResult = { trace: Trace; runner: RunnerProcess | undefined }

export type RunListeners = Pick<AttemptOptions, 'onProgress' | 'findCutoff'>

type TrialOptions = {
  runner: RunnerProcess
  createRunner: (watch: WatchMode) => RunnerProcess
  bundle: Bundle
  trial: number
  plan: Plan
} & RunListeners

/**
 * Runs one plan. When its process falls silent, dies or swells, that says nothing of the program yet: the run is repeated
 * in a new process, where each step is announced, and only what a step does there counts against the program. Throws
 * HarnessFailure when that process is lost as well.
 */
export async function runTrial(job: TrialOptions): Promise<TrialResult> {
  const first = await runAttempt({ ...job, heartbeatTimeoutMs: suspectAfterMs })
  if (first.kind === 'ended') return outcomeOf(first, job.runner, job)
  job.runner.kill()
  const [second, runner] = await repeat(job, 'steps')
  return outcomeOf(second, runner, job)
}

async function repeat(
  job: TrialOptions,
  watch: WatchMode,
  mostBytes?: number,
): Promise<[AttemptResult, RunnerProcess]> {
  const runner = job.createRunner(watch)
  runner.load(job.bundle.code)
  return [
    await runAttempt({ ...job, runner, watch, heartbeatTimeoutMs: stuckAfterMs, maxBytes: mostBytes }),
    runner,
  ]
}

async function outcomeOf(
  made: AttemptResult,
  runner: RunnerProcess,
  job: TrialOptions,
): Promise<TrialResult> {
  const { bundle, plan } = job
  const outcome = (end: RunEnd, { events }: AttemptResult = made, lives = false): TrialResult => {
    if (!lives) runner.kill()
    return { trace: { version: 1, plan, events, end }, runner: lives ? runner : undefined }
  }
  switch (made.kind) {
    case 'ended': {
      const { end, rejection, isOverBufferLimit, isReusable } = made
      if (isOverBufferLimit) {
        const { caught, stack } = await catchSwelling(job, maxResidentBytes)
        // Only what is still needed counts, and of that the process itself tells.
        if (caught.step !== undefined && caught.stack !== undefined)
          return outcome(swollen(caught.step, resolveStack(stack, bundle)), caught)
      }
      if (rejection === undefined || end.kind === 'threw')
        return outcome(readable(end, bundle), made, isReusable)
      const { node, error, stack } = rejection
      const threw = { kind: 'threw', at: end.at, node, while: unhandledRejectionLabel, error, stack } as const
      return outcome(readable(threw, bundle), made, isReusable)
    }
    case 'swollen': {
      runner.kill()
      if (made.step === undefined) throw lost(runner, 'its memory ran out before your program began')
      const { caught, stack } = await catchSwelling(job, 1.5 * memoryLimitBytes)
      // What grows from step to step passes the limit sooner or later, and no single step is to blame.
      if (!isSame(caught.step, made.step))
        return outcome(swollen({ ...nowhere, at: made.step.at }, { stack: '' }))
      return outcome(swollen(made.step, await endlessLoopAround(stack, made.step, job)))
    }
    case 'silent': {
      const stack = await runner.interrupt()
      if (made.step === undefined || isOurs(stack)) throw lost(runner, silent(stack))
      const seen = resolveStack(stack, bundle).location ? stack : (made.stack ?? '')
      return outcome(stuck(made.step, await endlessLoopAround(seen, made.step, job)))
    }
    case 'lost':
      runner.kill()
      throw lost(runner, made.detail)
  }
}

/** Runs a plan once more, in a process that may hold more, to see where the program takes too much. */
async function catchSwelling(
  job: TrialOptions,
  mostBytes: number,
): Promise<{ caught: AttemptResult; stack: string }> {
  const [caught, runner] = await repeat(job, 'memory', mostBytes)
  const stack = caught.kind === 'swollen' ? (caught.stack ?? (await runner.interrupt())) : ''
  runner.kill()
  return { caught, stack }
}

/** The readable place of the loop that keeps a program where it was seen; if none is found, of where it was seen. */
async function endlessLoopAround(stack: string, step: RunnerStep, job: TrialOptions): Promise<ExitSite> {
  const { bundle } = job
  const seen = resolveStack(stack, bundle)
  const code = (await import('./loop-guards.ts')).insertLoopGuards(bundle.code, stack)
  if (code === undefined) return seen
  const [guarded, runner] = await repeat({ ...job, bundle: { ...bundle, code } }, 'steps')
  runner.kill()
  if (guarded.kind !== 'ended') return seen
  const { end, rejection } = guarded
  const error =
    end.kind === 'threw' && end.node === step.node && end.at === step.at ? end.error : rejection?.error
  const loop = resolveStack(error ?? '', bundle)
  return loop.location ? loop : seen
}

const isSame = (one: RunnerStep | undefined, other: RunnerStep) =>
  JSON.stringify(one) === JSON.stringify(other)

function stuck({ node, during, at }: RunnerStep, site: ExitSite): RunEnd {
  return { kind: 'stuck', at, node, while: during, ...site }
}

function swollen({ node, during, at }: RunnerStep, site: ExitSite): RunEnd {
  return { kind: 'out-of-memory', at, node, while: during, ...site, limitMb: memoryLimitMb }
}

const nowhere = { node: '', during: '' }

function readable(end: RunEnd, bundle: Bundle): RunEnd {
  return 'stack' in end ? { ...end, ...resolveStack(end.stack, bundle) } : end
}

/** Whether a stack trace was taken without a frame of the program's realm, or of the call that runs its promises. */
function isOurs(stack: string): boolean {
  return /^ +at /m.test(stack) && !/workbench:|node:vm/.test(stack)
}

function lost({ isReady }: RunnerProcess, detail: string): HarnessFailure {
  const what = isReady ? 'was lost, and so was another that tried again' : 'does not start'
  return new HarnessFailure(`The process that runs your program ${what}: ${detail}.`)
}

const silent = (stack: string) =>
  `it computed without an end${stack === '' ? '' : `, here:\n${stack.trim()}`}`
