import { setImmediate as soon } from 'node:timers/promises'
import type { RunEnd, TraceEvent } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { EventUnpacker } from './event-packing.ts'
import type { RunnerMessage, RunnerStep, UnhandledRejection, WatchMode } from './ipc.ts'
import { memoryLimitBytes } from './limits.ts'
import type { RunnerExit, RunnerProcess } from './runner-process.ts'

const tickMs = 100
/** How long a process may neither say nor compute anything: longer than any machine is away for. */
const idleAfterMs = 60_000
/** What a process may hold in all, typed arrays included. */
export const maxResidentBytes = 900 * 2 ** 20

/** What became of a run in a process. Only `ended` and `swollen` say something of the program. */
export type AttemptResult = { events: TraceEvent[]; step?: RunnerStep; stack?: string } & AttemptStatus

type AttemptStatus =
  /** `lives` when the process can take another run; `isLarge` when its typed arrays call for a closer look. */
  | {
      kind: 'ended'
      end: RunEnd
      rejection?: UnhandledRejection | undefined
      isOverBufferLimit: boolean
      isReusable: boolean
    }
  /** It computes, and has not said a word for as long as was allowed. */
  | { kind: 'silent' }
  /** Its memory ran out. */
  | { kind: 'swollen' }
  /** It died, fell silent without computing, or talks nonsense. */
  | { kind: 'lost'; detail: string }

export type AttemptOptions = {
  runner: RunnerProcess
  trial: number
  plan: Plan
  watch?: WatchMode
  /** How much processor time it may take without a word. */
  heartbeatTimeoutMs: number
  maxBytes?: number | undefined
  /** Told now and then how many simulated milliseconds have passed. */
  onProgress?: ((ms: number) => void) | undefined
  /** Asked as events come in, those from `from` on being new: it can end the run after the first `length` of them. */
  findCutoff?:
    | ((events: TraceEvent[], from: number) => { length: number; end: RunEnd } | undefined)
    | undefined
}

/** Runs a plan in a process, and listens until it is done or nothing more is to be expected. */
export function runAttempt(job: AttemptOptions): Promise<AttemptResult> {
  const { runner, trial, plan, watch, heartbeatTimeoutMs, maxBytes = maxResidentBytes } = job
  return new Promise((resolve) => {
    let unpacker = new EventUnpacker(plan)
    let step: RunnerStep | undefined
    let here: string | undefined
    let end: RunEnd | undefined
    let isSettled = false

    const settle = (fate: AttemptStatus) => {
      // A tick may still be waiting for an answer when the process has a new run.
      if (isSettled) return
      isSettled = true
      clearInterval(ticking)
      runner.onMessage = () => {}
      runner.onExit = () => {}
      // A program that was cut off, or that threw, may never come back from it: its end is known all the same.
      const isKnown = fate.kind !== 'ended' && end !== undefined && end.kind !== 'finished'
      const known: AttemptStatus = isKnown
        ? { kind: 'ended', end: end as RunEnd, isOverBufferLimit: false, isReusable: false }
        : fate
      resolve({ events: unpacker.events, ...(step && { step }), ...(here && { stack: here }), ...known })
    }

    runner.onMessage = (word: RunnerMessage) => {
      switch (word.kind) {
        case 'events': {
          const { events } = unpacker
          const from = events.length
          unpacker.add(word.events)
          job.onProgress?.(events.at(-1)?.at ?? 0)
          const cut = job.findCutoff?.(events, from)
          if (cut === undefined) break
          events.length = cut.length
          settle({ kind: 'ended', end: cut.end, isOverBufferLimit: false, isReusable: false })
          break
        }
        case 'step':
          step = word.step
          here = undefined
          break
        case 'again':
          unpacker = new EventUnpacker(plan)
          end = undefined
          break
        case 'end':
          end = word.end
          break
        case 'done':
          if (end === undefined) settle({ kind: 'lost', detail: endless })
          else settle({ ...word, kind: 'ended', end, isReusable: !word.isOverBufferLimit })
          break
        case 'bug':
          settle({ kind: 'lost', detail: word.detail })
          break
        case 'here':
          here = word.stack
          if (watch === 'memory') settle({ kind: 'swollen' })
          break
        case 'ready':
        case 'beat':
        case 'searching':
        case 'ending':
        case 'searched':
          break
        default:
          settle({ kind: 'lost', detail: nonsense(word satisfies never) })
      }
    }

    let heard = -1
    let ticks = 0
    let processorMs = 0
    const tick = async () => {
      const usage = await runner.readUsage()
      // What it has said by now is heard before it is judged: this process may have been away itself.
      await soon()
      if (usage !== undefined && usage.residentBytes > maxBytes) {
        settle({ kind: 'swollen' })
        return
      }
      if (runner.chunksReceived !== heard && here === undefined) {
        heard = runner.chunksReceived
        ticks = 0
        processorMs = usage?.cpuMs ?? 0
        return
      }
      // Counted in ticks and not by the clock, for the same reason.
      ticks++
      const computedMs = usage === undefined ? ticks * tickMs : usage.cpuMs - processorMs
      if (computedMs >= heartbeatTimeoutMs)
        settle({ kind: (usage?.residentBytes ?? 0) > memoryLimitBytes ? 'swollen' : 'silent' })
      else if (ticks * tickMs >= idleAfterMs) settle({ kind: 'lost', detail: idle })
    }
    const ticking = setInterval(tick, tickMs)

    runner.onExit = (exit) => {
      const isFull = /heap out of memory|Allocation failed|invalid (array|table|size)/i.test(exit.stderr)
      settle(isFull ? { kind: 'swollen' } : { kind: 'lost', detail: exitText(exit) })
    }
    runner.send({ kind: 'trial', trial, plan, ...(watch && { watch }) })
  })
}

const endless = 'it said that a run was done and not how'
const nonsense = (word: unknown) => `it said what makes no sense: ${JSON.stringify(word).slice(0, 100)}`
const idle = `it did nothing for ${idleAfterMs / 1000} seconds`

function exitText({ code, signal, stderr }: RunnerExit): string {
  const how = signal === null ? `with exit code ${code}` : `by signal ${signal}`
  // Node.js prints the line of code first, then what is wrong, then where, and last its own version.
  const said = /^.*\berror\b.*: .*$/im.exec(stderr)?.[0] ?? stderr.trim().split('\n').at(-1) ?? ''
  return `it ended ${how}${said === '' ? '' : `, saying: ${said.trim()}`}`
}
