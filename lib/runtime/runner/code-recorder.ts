import { types } from 'node:util'
import { promiseHooks } from 'node:v8'
import vm from 'node:vm'
import probeSource from 'virtual:probe'
import type { NewEvent, Recorder } from '../../simulator/cluster/recorder.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import { observerLabel, startupLabel } from '../../simulator/trace/event.ts'
import type { TimerAction } from '../program/code-recording.ts'
import type {
  GoEndState,
  Probe,
  ProbeControl,
  ProbedCall,
  ProbeHost,
  ProbeModule,
  SiteVisit,
} from '../program/probe-api.ts'
import { realmScriptName } from '../program/script-names.ts'
import { sendToParent } from './streaming-recorder.ts'

const callsPerBatch = 500
/** Bounds the parent's memory. A call, line, send, timer or change counts as 1, plus 1 per 100 characters. */
const maxSize = 1_500_000
/** Bounds the time spent on comparing variables to a few seconds. */
const maxInspected = 40_000_000
/** Locals and discarded replies have their own limits, so that they never make a run too large to record. */
const maxLocals = 200_000
const maxDiscardedBytes = 2_000_000

let probeScript: vm.Script | undefined
/** Evaluated once per realm, before any instrumented program, so that it captures the original built-ins. */
const modules = new WeakMap<vm.Context, ProbeModule>()

/** Passes a run's events on to `next`, and sends the parent what the instrumented program did in each call. */
export class CodeRecorder implements Recorder {
  readonly #next: Recorder
  readonly #usesStdio: boolean
  /** See `RecordedCode.from`. */
  readonly #from: number | undefined
  readonly #controls = new Map<string, ProbeControl<unknown>>()
  readonly #downNodes = new Set<string>()
  #batch: ProbedCall[] = []
  /** The latest call. It's kept after its code returns, because the observer may be the first to record its timer event. */
  #call: ProbedCall | undefined
  /** Those of the latest call. They're sent only if the run ends with an error. */
  #lastVisits: SiteVisit[] = []
  #isRunning = false
  #triggerId: number | undefined
  #size = 0
  #inspected = 0
  #localCount = 0
  #discardedBytes = 0
  #callCount = 0
  /** For each promise, the index of the call that settled it. Node.js reports a rejection long after that call. */
  readonly settlingCalls = new WeakMap<object, number>()

  constructor(next: Recorder, usesStdio: boolean, from?: number) {
    this.#next = next
    this.#usesStdio = usesStdio
    this.#from = from
  }

  /** Creates the probe for a node's new incarnation. */
  attach(node: string, context: vm.Context): Probe {
    probeScript ??= new vm.Script(`(function () { "use strict"; ${probeSource}\nreturn __probe })()`, {
      filename: realmScriptName,
    })
    const module = modules.get(context) ?? (probeScript.runInContext(context) as ProbeModule)
    modules.set(context, module)
    const control = module.createProbe(this.#host)
    // Track no variables, or the first recorded call would seem to make the changes of all the skipped ones.
    if (this.#from !== undefined) control.probe.isStarting = false
    this.#controls.set(node, control)
    return control.probe
  }

  /** Likewise for Go. `create` belongs to the node's realm. */
  attachGo(node: string, create: (host: ProbeHost) => ProbeControl<object>): object {
    const control = create(this.#host)
    this.#controls.set(node, control)
    return control.probe
  }

  heartbeat(node: string, activity: string, at: number): void {
    this.endCall()
    if (this.#batch.length >= callsPerBatch) this.#flush()
    this.#next.heartbeat(node, activity, at)
    this.#addCall(node, activity, at)
    this.#controls.get(node)?.beginCall()
  }

  #addCall(node: string, activity: string, at: number): void {
    this.#call = { node, at, activity, lines: [], sends: [], changes: [], caught: [] }
    if (this.#triggerId !== undefined) this.#call.eventId = this.#triggerId
    this.#triggerId = undefined
    this.#batch.push(this.#call)
    this.#lastVisits = []
    this.#callCount++
    this.#size++
    this.#isRunning = true
  }

  /** Fills `settlingCalls`. Returns a function that stops doing so. */
  watchPromises(): () => void {
    return promiseHooks.onSettled((promise) =>
      this.settlingCalls.set(promise, this.#callCount - 1),
    ) as () => void
  }

  /** Use it after the call's microtasks, and before the observer reads the node's state. */
  endCall(): void {
    if (!this.#isRunning || this.#call === undefined) return
    this.#isRunning = false
    try {
      const control = this.#controls.get(this.#call.node)
      if (!this.#isSkipped(this.#call)) this.#inspected += control?.endCall() ?? 0
      // From here on, the probe sees the observer's read.
      control?.beginCall()
    } catch {
      // The program tampered with its probe, or the run ended with the stack almost full. Never read the error.
    }
  }

  record(event: NewEvent): number {
    const call = this.#call
    const isOwnSend = event.kind === 'send' && this.#isRunning && event.src === call?.node
    const site = isOwnSend && !this.#isSkipped(call) ? this.#findSendSite(event.src, event.body) : undefined
    const id = this.#next.record(event)
    if (site !== undefined) call?.sends.push([id, site])
    if (event.kind === 'crash') this.#downNodes.add(event.node)
    if (event.kind === 'start') this.#downNodes.delete(event.node)
    if (event.kind === 'timer' && call !== undefined) call.eventId = id
    // A call that such an event triggers starts right after it.
    const isTrigger = event.kind === 'start' || (event.kind === 'deliver' && this.#controls.has(event.dest))
    this.#triggerId = isTrigger ? id : undefined
    return id
  }

  /** Ignores what the observer's reads do between calls. */
  recordTimer(action: TimerAction): void {
    const call = this.#call
    if (!this.#isRunning || call === undefined || this.#isTooLarge) return
    call.timers ??= []
    const control = this.#controls.get(call.node)
    let site: unknown
    if (action.kind === 'set') {
      // A repeating timer sets itself again each time that it fires.
      if (call.timers[0]?.[0].id === action.id) return
      this.#size++
      site = control?.takeTimerSite()
    } else site = control?.getLastSite()
    call.timers.push([action, typeof site === 'number' ? site : -1])
  }

  recordDiscardedReply(dest: string, body: Body, size: number): void {
    const call = this.#call
    if (!this.#isRunning || call === undefined || this.#discardedBytes > maxDiscardedBytes) return
    this.#discardedBytes += dest.length + size
    const site = this.#controls.get(call.node)?.findMessageSite(body.type)
    call.discardedReplies ??= []
    call.discardedReplies.push([{ dest, body }, typeof site === 'number' ? site : -1])
  }

  end(end: RunEnd): void {
    this.endCall()
    // If any code has run since the last call, it was the observer's read that threw.
    if (end.kind === 'threw' && this.#controls.get(end.node)?.hasRun()) {
      this.#addCall(end.node, observerLabel, end.at)
      this.endCall()
    }
    if (end.kind === 'threw' && this.#call) this.#call.lastVisits = this.#lastVisits
    this.#flush()
    if (this.#from === undefined) for (const node of this.#controls.keys()) this.#reportEnd(node)
    this.#next.end(end)
  }

  #reportEnd(node: string): void {
    const control = this.#controls.get(node)
    if (control?.reportEnd === undefined || this.#downNodes.has(node)) return
    const state: GoEndState = { node, stacks: '', handlers: [], reads: [] }
    const areNumbers = (...values: unknown[]) => values.every((value) => typeof value === 'number')
    try {
      control.reportEnd({
        onStacks(stacks) {
          if (typeof stacks === 'string') state.stacks = stacks
        },
        onHandler(goroutine, type, src, msgId) {
          if (areNumbers(goroutine, msgId) && typeof type === 'string' && typeof src === 'string')
            state.handlers.push([goroutine, { type, src, msgId }])
        },
        onReadLine(callCount, site, count) {
          if (areNumbers(callCount, site, count)) state.reads.push([callCount, site, count])
        },
      })
    } catch {
      // The node has no memory left for its stacks. Never read the error.
    }
    sendToParent({ kind: 'go-end', state })
  }

  #findSendSite(node: string, body: Body): number {
    this.#size++
    const control = this.#controls.get(node)
    const site = control?.findMessageSite(body.type)
    // The runtime sends some replies on its own, so the last line may have nothing to do with a reply.
    const canUseLastSite = this.#usesStdio || body.in_reply_to === undefined
    const found = site === -1 && canUseLastSite ? control?.getLastSite() : site
    return typeof found === 'number' ? found : -1
  }

  #isSkipped({ at, activity }: ProbedCall): boolean {
    return this.#from !== undefined && at < this.#from && activity !== startupLabel
  }

  get #isTooLarge(): boolean {
    return this.#size > maxSize || this.#inspected > maxInspected
  }

  #flush(): void {
    const calls = this.#batch.filter((call) => call.timers || !this.#isSkipped(call))
    sendToParent(this.#isTooLarge ? { kind: 'code-too-large' } : { kind: 'code', calls })
    this.#batch = []
  }

  #reserve(characters: number): boolean {
    this.#size += 1 + characters / 100
    return !this.#isTooLarge
  }

  /** The program can call its probe with anything, so only primitives are accepted. */
  readonly #host: ProbeHost = {
    isProxy: types.isProxy,
    onLine: (site, count) => {
      if (typeof site === 'number' && typeof count === 'number' && this.#reserve(0))
        this.#call?.lines.push(site, count)
    },
    onCaught: (site, error) => {
      if (typeof site === 'number' && typeof error === 'string' && this.#reserve(error.length))
        this.#call?.caught.push([site, error])
    },
    onLocal: (site, value) => {
      if (!this.#call || typeof site !== 'number') return
      // Part of a loop's values would pass for all of them, so a call that has begun to report may finish.
      if (++this.#localCount > (this.#call.locals ? 2 * maxLocals : maxLocals)) return
      this.#call.locals ??= []
      this.#call.locals.push([site, typeof value === 'string' ? value : null])
    },
    onLastVisit: (site, order, value) => {
      if (typeof site === 'number' && typeof order === 'number' && this.#lastVisits.length < maxLocals)
        this.#lastVisits.push({ site, order, value: typeof value === 'string' ? value : null })
    },
    onChange: (path, value, site) => {
      const text = typeof value === 'string' ? value : null
      if (typeof path === 'string' && this.#reserve(path.length + (text?.length ?? 0)))
        this.#call?.changes.push([path, text, typeof site === 'number' ? site : -1])
    },
  }
}
