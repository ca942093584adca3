import { setImmediate as soon } from 'node:timers/promises'
import type { RunEnd, TraceEvent } from '../trace/event.ts'
import type { Plan } from '../trace/plan.ts'
import { limitBytes } from './limits.ts'
import { Unpacker } from './packing.ts'
import type { RunnerExit, RunnerProcess } from './runner-process.ts'
import type { Rejection, Step, Watch, Word } from './wire.ts'

const tickMs = 100
/** How long a process may neither say nor compute anything: longer than any machine is away for. */
const idleAfterMs = 60_000
/** What a process may hold in all, typed arrays included. */
export const residentLimit = 900 * 2 ** 20

/** What became of a run in a process. Only `ended` and `swollen` say something of the program. */
export type Attempt = { events: TraceEvent[]; step?: Step; here?: string } & Fate

type Fate =
  /** `lives` when the process can take another run; `isLarge` when its typed arrays call for a closer look. */
  | { kind: 'ended'; end: RunEnd; rejection?: Rejection | undefined; isLarge: boolean; lives: boolean }
  /** It computes, and has not said a word for as long as was allowed. */
  | { kind: 'silent' }
  /** Its memory ran out. */
  | { kind: 'swollen' }
  /** It died, fell silent without computing, or talks nonsense. */
  | { kind: 'lost'; detail: string }

export type AttemptJob = {
  runner: RunnerProcess
  trial: number
  plan: Plan
  watch?: Watch
  /** How much processor time it may take without a word. */
  silentMs: number
  mostBytes?: number | undefined
  /** Told now and then how many simulated milliseconds have passed. */
  onProgress?: ((ms: number) => void) | undefined
  /** Asked as events come in, those from `from` on being new: it can end the run after the first `length` of them. */
  cutsOff?: ((events: TraceEvent[], from: number) => { length: number; end: RunEnd } | undefined) | undefined
}

/** Runs a plan in a process, and listens until it is done or nothing more is to be expected. */
export function attempt(job: AttemptJob): Promise<Attempt> {
  const { runner, trial, plan, watch, silentMs, mostBytes = residentLimit } = job
  return new Promise((resolve) => {
    let unpacker = new Unpacker(plan)
    let step: Step | undefined
    let here: string | undefined
    let end: RunEnd | undefined
    let isSettled = false

    const settle = (fate: Fate) => {
      // A tick may still be waiting for an answer when the process has a new run.
      if (isSettled) return
      isSettled = true
      clearInterval(ticking)
      runner.onWord = () => {}
      runner.onExit = () => {}
      // A program that was cut off, or that threw, may never come back from it: its end is known all the same.
      const isKnown = fate.kind !== 'ended' && end !== undefined && end.kind !== 'finished'
      const known: Fate = isKnown ? { kind: 'ended', end: end as RunEnd, isLarge: false, lives: false } : fate
      resolve({ events: unpacker.events, ...(step && { step }), ...(here && { here }), ...known })
    }

    runner.onWord = (word: Word) => {
      switch (word.kind) {
        case 'events': {
          const { events } = unpacker
          const from = events.length
          unpacker.add(word.events)
          job.onProgress?.(events.at(-1)?.at ?? 0)
          const cut = job.cutsOff?.(events, from)
          if (cut === undefined) break
          events.length = cut.length
          settle({ kind: 'ended', end: cut.end, isLarge: false, lives: false })
          break
        }
        case 'step':
          step = word.step
          here = undefined
          break
        case 'again':
          unpacker = new Unpacker(plan)
          end = undefined
          break
        case 'end':
          end = word.end
          break
        case 'done':
          if (end === undefined) settle({ kind: 'lost', detail: endless })
          else settle({ ...word, kind: 'ended', end, lives: !word.isLarge })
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
      const usage = await runner.usage()
      // What it has said by now is heard before it is judged: this process may have been away itself.
      await soon()
      if (usage !== undefined && usage.bytes > mostBytes) {
        settle({ kind: 'swollen' })
        return
      }
      if (runner.heard !== heard && here === undefined) {
        heard = runner.heard
        ticks = 0
        processorMs = usage?.processorMs ?? 0
        return
      }
      // Counted in ticks and not by the clock, for the same reason.
      ticks++
      const computedMs = usage === undefined ? ticks * tickMs : usage.processorMs - processorMs
      if (computedMs >= silentMs) settle({ kind: (usage?.bytes ?? 0) > limitBytes ? 'swollen' : 'silent' })
      else if (ticks * tickMs >= idleAfterMs) settle({ kind: 'lost', detail: idle })
    }
    const ticking = setInterval(tick, tickMs)

    runner.onExit = (exit) => {
      const isFull = /heap out of memory|Allocation failed|invalid (array|table|size)/i.test(exit.stderr)
      settle(isFull ? { kind: 'swollen' } : { kind: 'lost', detail: exitText(exit) })
    }
    runner.order({ kind: 'trial', trial, plan, ...(watch && { watch }) })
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
