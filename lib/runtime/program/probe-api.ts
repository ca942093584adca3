import type { ChangeAccuracy } from './code-recording.ts'

/** The variable through which instrumented code reaches its `Probe`. */
export const probeName = '__workbenchProbe'

/** What instrumented code calls. A site is an index into the table of source lines that `instrument` returns. */
export type Probe = {
  /** True during an incarnation's first step. Only the variables declared then are tracked. */
  isStarting: boolean
  ran(site: number): void
  /** Notes a value that may be about to become a message: a returned value, or the second argument of a call. */
  passed<T>(site: number, value: T): T
  threw<T>(site: number, error: T): T
  caught(site: number, error: unknown): void
  /** Wraps a promise's rejection handler. */
  catching(site: number, handler: unknown): unknown
  variable(name: string, read: () => unknown): void
  /** Precede a write to a variable, to a property, and through a method such as `push`. */
  assigning(name: string): void
  writing<T>(object: T): T
  mutating<T>(collection: T): T
  /** Precedes an effect that no variable shows, such as an `await` or a new timer. */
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
  /** `path` is a JSON array. `value` is undefined if the entry was removed. */
  onChange(path: string, value: string | undefined): void
  onEnd(lastSite: number, accuracy: ChangeAccuracy): void
}

/** The host's handle to one incarnation's probe. */
export type ProbeControl = {
  probe: Probe
  /** Discards the lines that ran since the last step, because they handled the observer's reads. */
  beginStep(): void
  /** Reports the step to the host. Returns how many values it inspected. */
  endStep(): number
  /** The site that most recently passed or threw a message of this type in this step, or -1. */
  findMessageSite(type: string): number
  /** The site that ran last in this step, or -1. */
  getLastSite(): number
}

/** The exports of probe/main.ts. */
export type ProbeModule = { createProbe(host: ProbeHost): ProbeControl }

/** A `CodeStep` as the runner sends it. `lines` alternates sites and counts. */
export type ProbedStep = {
  node: string
  at: number
  activity: string
  eventId?: number
  lines: number[]
  sends: [eventId: number, site: number][]
  changes: [path: string, value: string | null][]
  caught: [site: number, error: string][]
  end?: { site: number; accuracy: ChangeAccuracy }
}
