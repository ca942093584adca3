import { HarnessFailure } from '../protocol/harness-failure.ts'
import { type RunEnd, unawaited } from '../trace/event.ts'
import type { Plan } from '../trace/plan.ts'
import type { Trace } from '../trace/trace.ts'
import { type Attempt, type AttemptJob, attempt, residentLimit } from './attempt.ts'
import { limitBytes, limitMb } from './limits.ts'
import { type Bundle, readableStack } from './place.ts'
import type { RunnerProcess } from './runner-process.ts'
import type { Step, Watch } from './wire.ts'

/** So much processor time without a word calls for a closer look. */
const suspectAfterMs = 500
/** So much of it in a single step, and the step is one that does not come back. */
const stuckAfterMs = 2000

/** A finished trial, and the process that can take another, if one can. */
export type TrialOutcome = { trace: Trace; runner: RunnerProcess | undefined }

export type Listeners = Pick<AttemptJob, 'onProgress' | 'cutsOff'>

type TrialJob = {
  runner: RunnerProcess
  newRunner: (watch: Watch) => RunnerProcess
  bundle: Bundle
  trial: number
  plan: Plan
} & Listeners

/**
 * Runs one plan. When its process falls silent, dies or swells, that says nothing of the program yet: the run is repeated
 * in a new process, where each step is announced, and only what a step does there counts against the program. Throws
 * HarnessFailure when that process is lost as well.
 */
export async function runTrial(job: TrialJob): Promise<TrialOutcome> {
  const first = await attempt({ ...job, silentMs: suspectAfterMs })
  if (first.kind === 'ended') return outcomeOf(first, job.runner, job)
  job.runner.kill()
  const [second, runner] = await repeat(job, 'steps')
  return outcomeOf(second, runner, job)
}

async function repeat(job: TrialJob, watch: Watch, mostBytes?: number): Promise<[Attempt, RunnerProcess]> {
  const runner = job.newRunner(watch)
  runner.load(job.bundle.code)
  return [await attempt({ ...job, runner, watch, silentMs: stuckAfterMs, mostBytes }), runner]
}

async function outcomeOf(made: Attempt, runner: RunnerProcess, job: TrialJob): Promise<TrialOutcome> {
  const { bundle, plan } = job
  const outcome = (end: RunEnd, { events }: Attempt = made, lives = false): TrialOutcome => {
    if (!lives) runner.kill()
    return { trace: { version: 1, plan, events, end }, runner: lives ? runner : undefined }
  }
  switch (made.kind) {
    case 'ended': {
      const { end, rejection, isLarge, lives } = made
      if (isLarge) {
        const { caught, stack } = await catchSwelling(job, residentLimit)
        // Only what is still needed counts, and of that the process itself tells.
        if (caught.step !== undefined && caught.here !== undefined)
          return outcome(swollen(caught.step, readableStack(stack, bundle)), caught)
      }
      if (rejection === undefined || end.kind === 'threw') return outcome(readable(end, bundle), made, lives)
      const { node, error, stack } = rejection
      const threw = { kind: 'threw', at: end.at, node, while: unawaited, error, stack } as const
      return outcome(readable(threw, bundle), made, lives)
    }
    case 'swollen': {
      runner.kill()
      if (made.step === undefined) throw lost(runner, 'its memory ran out before your program began')
      const { caught, stack } = await catchSwelling(job, 1.5 * limitBytes)
      // What grows from step to step passes the limit sooner or later, and no single step is to blame.
      if (!isSame(caught.step, made.step)) return outcome(swollen({ ...nowhere, at: made.step.at }, ''))
      return outcome(swollen(made.step, await endlessLoopAround(stack, made.step, job)))
    }
    case 'silent': {
      const stack = await runner.interrupt()
      if (made.step === undefined || isOurs(stack)) throw lost(runner, silent(stack))
      const seen = readableStack(stack, bundle) === '' ? (made.here ?? '') : stack
      return outcome(stuck(made.step, await endlessLoopAround(seen, made.step, job)))
    }
    case 'lost':
      runner.kill()
      throw lost(runner, made.detail)
  }
}

/** Runs a plan once more, in a process that may hold more, to see where the program takes too much. */
async function catchSwelling(job: TrialJob, mostBytes: number): Promise<{ caught: Attempt; stack: string }> {
  const [caught, runner] = await repeat(job, 'memory', mostBytes)
  const stack = caught.kind === 'swollen' ? (caught.here ?? (await runner.interrupt())) : ''
  runner.kill()
  return { caught, stack }
}

/** The readable place of the loop that keeps a program where it was seen; if none is found, of where it was seen. */
async function endlessLoopAround(stack: string, step: Step, job: TrialJob): Promise<string> {
  const { bundle } = job
  const seen = readableStack(stack, bundle)
  const code = (await import('./loop-guards.ts')).withLoopGuards(bundle.code, stack)
  if (code === undefined) return seen
  const [guarded, runner] = await repeat({ ...job, bundle: { ...bundle, code } }, 'steps')
  runner.kill()
  if (guarded.kind !== 'ended') return seen
  const { end, rejection } = guarded
  const error =
    end.kind === 'threw' && end.node === step.node && end.at === step.at ? end.error : rejection?.error
  return readableStack(error ?? '', bundle) || seen
}

const isSame = (one: Step | undefined, other: Step) => JSON.stringify(one) === JSON.stringify(other)

function stuck({ node, during, at }: Step, stack: string): RunEnd {
  return { kind: 'stuck', at, node, while: during, stack }
}

function swollen({ node, during, at }: Step, stack: string): RunEnd {
  return { kind: 'out-of-memory', at, node, while: during, stack, limitMb }
}

const nowhere = { node: '', during: '' }

function readable(end: RunEnd, bundle: Bundle): RunEnd {
  return 'stack' in end ? { ...end, stack: readableStack(end.stack, bundle) } : end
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
