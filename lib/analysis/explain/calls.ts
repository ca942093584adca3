import { memoize } from 'es-toolkit/function'
import { groupBy } from '../../common/collections.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { CodeLine, RecordedCall, RecordedCode } from '../../runtime/program/code-recording.ts'
import { harnessClientId, isClient } from '../../simulator/protocol/message.ts'
import { type EventOf, startupLabel, type TraceEvent, timerLabel } from '../../simulator/trace/event.ts'
import { listGoAssignments } from './go-assignments.ts'
import { SourceIndex } from './source-index.ts'
import { type RecordedEdit, replayVariables, type VariableState } from './variable-edits.ts'

/** One timer's life. It has no `line` if the runtime set it, as it does for an RPC's timeout. */
export type CodeTimer = {
  setBy: RecordedCall
  line: CodeLine | undefined
  delayMs: number
  firings: RecordedCall[]
  canceled?: { call: RecordedCall; line: CodeLine | undefined }
}

/** The recorded calls into a program, with their variables and timers. A node's details are computed on first use. */
export class CallIndex {
  readonly run: Run
  readonly recording: RecordedCode
  readonly source: SourceIndex
  readonly #byNode: Map<string, RecordedCall[]>
  readonly #byEvent = new Map<number, RecordedCall>()
  readonly #getDetails = memoize((node: string) => {
    const calls = this.callsOf(node)
    return { states: replayVariables(calls), timers: collectTimers(calls) }
  })

  constructor(run: Run, recording: RecordedCode) {
    this.run = run
    this.recording = recording
    this.source = new SourceIndex(recording)
    this.#byNode = groupBy(recording.calls, ({ node }) => node)
    for (const call of recording.calls)
      for (const { eventId } of [call, ...call.sends])
        if (eventId !== undefined) this.#byEvent.set(eventId, call)
  }

  callsOf(node: string): RecordedCall[] {
    return this.#byNode.get(node) ?? []
  }

  /** The call that sent a message, handled it or changed the state. A client has no code, so its request leads to the handler. */
  callOf(event: TraceEvent | undefined): RecordedCall | undefined {
    if (event === undefined) return undefined
    if (!('message' in event)) return this.#byEvent.get(event.id) ?? this.#byEvent.get(event.cause ?? -1)
    const sent = this.run.index.sent[event.message]
    if (isClient(event.src)) return this.#byEvent.get(sent?.deliveries[0]?.id ?? -1)
    const isHandledByNode = event.kind === 'deliver' && !isClient(event.dest)
    if (isHandledByNode) return this.#byEvent.get(event.id)
    return this.#byEvent.get(sent?.event.id ?? -1)
  }

  /** The message that a call handled. */
  messageOf({ eventId = -1 }: RecordedCall): EventOf<'send'> | undefined {
    const trigger = this.run.trace.events[eventId]
    return trigger?.kind === 'deliver' ? this.run.messageOf(trigger).event : undefined
  }

  /** The call that sent the message that this one handled. */
  senderOf(call: RecordedCall): RecordedCall | undefined {
    const sender = this.#byEvent.get(this.messageOf(call)?.id ?? -1)
    return sender?.lines.length ? sender : undefined
  }

  /** Whether a call is a node's startup, or handles a request that prepares the run, such as `topology`. */
  isSetup(call: RecordedCall): boolean {
    return call.activity === startupLabel || this.messageOf(call)?.src === harnessClientId
  }

  isIdleTimer({ activity, sends }: RecordedCall): boolean {
    return activity === timerLabel && sends.length === 0
  }

  /** Whether a call caught an exception or replied with an error, or the program crashed at that moment. */
  mayHaveThrown({ at, caught, sends }: RecordedCall): boolean {
    const { end, events } = this.run.trace
    const sent = sends.map(({ eventId }) => events[eventId])
    const hasSentError = sent.some((event) => event?.kind === 'send' && event.body.type === 'error')
    return caught.length > 0 || hasSentError || (end.kind === 'threw' && end.at === at)
  }

  /** A call that isn't in the recording's list, such as a Go node's reply to one of our reads, has no variables. */
  stateOf(call: RecordedCall): VariableState {
    return (this.#getDetails(call.node).states.get(call) ??
      replayVariables([call]).get(call)) as VariableState
  }

  editsOf(call: RecordedCall): RecordedEdit[] {
    return this.stateOf(call).edits
  }

  /** In the order that they were set. */
  timersOf(node: string): CodeTimer[] {
    return this.#getDetails(node).timers
  }

  /** The timer that started the call, as opposed to an immediate that was set and fired within it. */
  firedTimer(call: RecordedCall): CodeTimer | undefined {
    return call.timers?.some(({ kind }) => kind === 'fired')
      ? this.timersOf(call.node).find(({ setBy, firings }) => setBy !== call && firings.includes(call))
      : undefined
  }

  /** The calls of the program's own timer that started `call`. Go doesn't show its timers, so there it's those that ran the same function. */
  listFirings(call: RecordedCall): RecordedCall[] {
    if (this.recording.goroutines === undefined) {
      const timer = this.firedTimer(call)
      return timer?.line ? timer.firings : []
    }
    const getFunction = (other: RecordedCall) =>
      other.activity === timerLabel && this.source.listFunctions(other)[0]
    const code = getFunction(call)
    return code ? this.callsOf(call.node).filter((other) => getFunction(other) === code) : []
  }

  /** For each variable or field that `reader` names, its last edits before that call, latest first. A restart ends the search. */
  findInputs(reader: RecordedCall): { call: RecordedCall; edit: RecordedEdit }[] {
    const names = this.source.listNames(reader.lines)
    const calls = this.callsOf(reader.node)
    const found = new Map<string, RecordedCall>()
    const inputs: { call: RecordedCall; edit: RecordedEdit }[] = []
    for (let index = calls.indexOf(reader) - 1; index >= 0; index--) {
      const call = calls[index] as RecordedCall
      if (call.activity === startupLabel) break
      for (const edit of this.recording.goroutines
        ? listGoAssignments(call, this.source)
        : this.editsOf(call)) {
        // A method reaches an instance's fields through `this`, without naming the variable.
        const name = edit.path.slice(0, 2).findLast((part) => names.has(part))
        const place = `${name} ${edit.line?.line}`
        if (name === undefined || (found.get(place) ?? call) !== call) continue
        found.set(place, call)
        inputs.push({ call, edit })
      }
    }
    return inputs
  }
}

function collectTimers(calls: RecordedCall[]): CodeTimer[] {
  const timers: CodeTimer[] = []
  const byId = new Map<number, CodeTimer>()
  for (const call of calls) {
    if (call.activity === startupLabel) byId.clear()
    for (const action of call.timers ?? []) {
      const { id, line } = action
      const timer = byId.get(id)
      if (action.kind === 'set') {
        const created = { setBy: call, line, delayMs: action.delayMs, firings: [] }
        byId.set(id, created)
        timers.push(created)
      } else if (action.kind === 'fired') timer?.firings.push(call)
      else if (timer) timer.canceled = { call, line }
    }
  }
  return timers
}
