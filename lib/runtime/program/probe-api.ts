import type { Executable } from './bundle.ts'
import type {
  DiscardedReply,
  HandledMessage,
  RecordedCall,
  RecordedCode,
  TimerAction,
} from './code-recording.ts'

/** The variable through which instrumented code reaches its `Probe`. */
export const probeName = '__workbenchProbe'

/** The probe doesn't read the parts of a value that's nested this deeply. */
export const maxVariableDepth = 8

/** What instrumented code calls. A site is an index into the table of source lines that `instrument` returns. */
export type Probe = {
  /** True during an incarnation's first call. Only the variables declared then are tracked. */
  isStarting: boolean
  ran(site: number): void
  /** Notes that a later line of a statement ran. Returns `value`. */
  reached(site: number, value?: unknown): unknown
  /** Notes a value that may be about to become a message: a returned value, or the second argument of a call. */
  passed<T>(site: number, value: T): T
  /** Wraps the last argument of a call that may set a timer. */
  scheduling<T>(site: number, value: T): T
  /** Follows the binding of a parameter or a variable, or wraps an operand of a condition. Each has a site of its own. */
  bound<T>(site: number, value: T): T
  threw<T>(site: number, error: T): T
  caught(site: number, error: unknown): void
  /** Wraps a promise's rejection handler. */
  catching(site: number, handler: unknown): unknown
  variable(name: string, read: () => unknown): void
  /** Precede a write to a variable, to a property, and through a method such as `push`. */
  assigning(site: number, name: string): void
  writing<T>(site: number, object: T, write: number, property?: string): T
  mutating<T>(site: number, collection: T, write?: number): T
  /** Follows `writing` or `mutating` with the key that's written. `write` identifies the expression in both calls. */
  keying<T>(site: number, key: T, write: number, isProperty: boolean): T
  /** Precedes a write whose target is unknown. */
  hiding(): void
  /** Tracks an instance that no variable holds, as in `new Server(node).start()`. */
  instance<T>(name: string, object: T): T
  privateField(name: string, has: (object: object) => boolean, read: (object: object) => unknown): void
}

/** Host functions, which the program must never be able to access. The probe passes only primitives to the callbacks. */
export type ProbeHost = {
  isProxy(value: unknown): boolean
  onLine(site: number, count: number): void
  onCaught(site: number, error: string): void
  onLocal(site: number, value: string | undefined): void
  /** The last time that the call reached a statement or a local. A later one has a higher `order`. */
  onLastVisit(site: number, order: number, value: string | undefined): void
  /** `path` is a JSON array. `value` is undefined if the entry was removed. `site` wrote it, or is -1. */
  onChange(path: string, value: string | undefined, site: number): void
}

/** What a Go probe tells the host when a recording ends. See `GoEndState`. */
export type GoEndHost = {
  onStacks(stacks: string): void
  onHandler(goroutine: number, type: string, src: string, msgId: number): void
  onReadLine(callCount: number, site: number, count: number): void
}

/** One Go node at the end of a recording. */
export type GoEndState = {
  node: string
  /** From `runtime.Stack`. */
  stacks: string
  /** For each goroutine in it, the last message that the node had read when it started. */
  handlers: [goroutine: number, request: HandledMessage][]
  /** The latest of the observer's reads to take each path, and how many calls the incarnation had made by then. */
  reads: [callCount: number, site: number, count: number][]
}

/** A Go send is located by a stack trace, not by a marker. Its site is its file's index times this, plus its line. */
export const goSitesPerFile = 2 ** 24

/** The host's handle to one incarnation's probe. */
export type ProbeControl<Handle = Probe> = {
  probe: Handle
  /** Whether any of the program's code has run since `beginCall`. */
  hasRun(): boolean
  /** Go only. The node can't continue afterward. */
  reportEnd?(host: GoEndHost): void
  /** Discards the lines that ran since the last call, because they handled the observer's reads. */
  beginCall(): void
  /** Reports the call to the host. Returns how many values it inspected. */
  endCall(): number
  /** The site that most recently passed or threw a message of this type in this call, or -1. */
  findMessageSite(type: string): number
  /** The site that ran last in this call, or -1. */
  getLastSite(): number
  /** The site of the call that is setting a timer, or -1 if the runtime is setting its own. Call it once per timer. */
  takeTimerSite(): number
}

/** The exports of probe/main.ts. */
export type ProbeModule = { createProbe(host: ProbeHost): ProbeControl }

/** A `RecordedCall` as the runner sends it. `lines` alternates sites and counts. */
export type ProbedCall = Pick<RecordedCall, 'node' | 'at' | 'activity' | 'eventId'> & {
  lines: number[]
  sends: [eventId: number, site: number][]
  changes: [path: string, value: string | null, site: number][]
  caught: [site: number, error: string][]
  timers?: [action: TimerAction, site: number][]
  discardedReplies?: [reply: DiscardedReply, site: number][]
  locals?: [site: number, value: string | null][]
  lastVisits?: SiteVisit[]
}

export type SiteVisit = { site: number; order: number; value: string | null }

/** `auditsWrites` adds `locals` to the calls, and `line` to their changes. `stubs` are the versions of the task's stub. */
export type RecordingOptions = { auditsWrites: boolean; stubs: string[] }

/** The program to run, and a function that turns the runner's report into source lines. */
export type PreparedRecording = {
  program: Executable
  resolve(
    calls: ProbedCall[],
    end: { at: number; states: GoEndState[] },
  ): Pick<RecordedCode, 'sources' | 'outlines' | 'tagged' | 'calls' | 'goroutines'>
}
