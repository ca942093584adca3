import type { Body } from '../../simulator/protocol/message.ts'

/** `file` is an absolute path, and `line` counts from 1. */
export type CodeLine = { file: string; line: number }

export type ExecutedLine = CodeLine & {
  /** How often the line's most frequent statement ran. */
  count: number
  /** The line's statements, arrow bodies and operands that a short circuit may skip, by first column. Absent if all started. */
  statements?: { column: number; hasStarted: boolean; isOperand?: boolean }[]
}

/** One call into one node's code. A timer that sends nothing has a call, although it has no trace event. */
export type RecordedCall = {
  node: string
  /** In simulated ms. */
  at: number
  /** What the node was running: a handler, a timer or its startup code. See the labels in trace/event.ts. */
  activity: string
  /** The `start`, `deliver` or `timer` event that triggered the call, if the trace has one. */
  eventId?: number
  /** The lines on which a statement, an arrow body or an operand started, in order of first execution. */
  lines: ExecutedLine[]
  /** The later lines of multi-line statements that are known to have run. Absent if there are none. */
  continuationLines?: CodeLine[]
  /** The call's `send` events. A reply that the runtime sent on its own has no line. */
  sends: { eventId: number; line?: CodeLine }[]
  /** Applying a node's changes in order gives its variables after any call. A restart removes them all. */
  changes: VariableChange[]
  /** Exceptions that the program caught. `line` is where it caught them. */
  caught: { error: string; line: CodeLine }[]
  /** In order. Absent if there are none. */
  timers?: TimerAction[]
  /** In order, once per pass of a short loop. Recorded only with `auditsWrites`, and not in the later part of a very long run. */
  locals?: LocalValue[]
  /** Only in the last call of a run that threw: the last statement to start, and the locals of each loop's last pass. */
  final?: { statement: CodeLine & { column: number }; locals: LocalValue[] }
  /** Leaves out large replies, and those in the later part of a very long run. */
  discardedReplies?: DiscardedReply[]
}

/** A reply to a one-way `send`. It never leaves the node, so the trace has no event for it. */
export type DiscardedReply = { dest: string; body: Body; line?: CodeLine }

/**
 * A parameter, declaration or assignment, or else an operand of a condition, whose `name` is its code. `value` is for
 * display, and is absent for an object that is too large or that the call changed.
 */
export type LocalValue = { name: string; value: string | undefined; line: CodeLine; isOperand: boolean }

/**
 * `id` is unique within a node's incarnation. A repeating timer is set once, and fires many times. A timer that the
 * runtime set, such as an RPC's timeout, has no `line`. A cancellation's `line` is the last one to start before it.
 */
export type TimerAction = { id: number; line?: CodeLine } & (
  | { kind: 'set'; delayMs: number }
  | { kind: 'canceled' | 'fired' }
)

/**
 * A variable or a part of one, such as `["pending", "n2", "7"]`. Values are for display. `from` is absent if the entry is
 * new, and `to` is absent if it was removed. With `auditsWrites`, `line` is set if exactly one line wrote there in the call.
 */
export type VariableChange = { path: string[]; from?: string; to?: string; line?: CodeLine }

/** `from` and `to` are columns, counted from 0. `to` is exclusive, and Infinity if the range continues on the next line. */
export type ColumnRange = { from: number; to: number }

export type SyntaxToken = ColumnRange & { kind: 'keyword' | 'literal' | 'comment' }

export type SourcePosition = { line: number; column: number }

/** The syntax of one file. Lines count from 1. `reusedNames` are declared more than once. */
export type SourceOutline = {
  tokens: { [line: number]: SyntaxToken[] }
  functions: { first: number; last: number }[]
  /** Statements, arrow bodies and operands, each on its first line. One that `canResume` has an `await` or a `yield`. */
  statements: (ColumnRange & { line: number; canResume: boolean; isOperand?: boolean })[]
  /**
   * Each `for…of`, `for…in` and `forEach`, with the code of its collection and the first statement of its body. `line` has
   * the `for` or the `forEach`, which may end a chain of calls. A Go loop can block, so it has ended only if the `next` statement ran.
   */
  loops: {
    start: SourcePosition
    line: number
    body: SourcePosition
    collection: string
    next?: SourcePosition
  }[]
  /** Each `&&=`, `||=` and `??=`, with the start of its right side, inside any parentheses. */
  logicalAssignments: { start: SourcePosition; operator: string; right: SourcePosition }[]
  reusedNames: string[]
  /** Go only, where a constant's declaration never runs. */
  constants?: { name: string; line: number }[]
}

/** A goroutine that was blocked inside the learner's code when the recording ended. */
export type WaitingGoroutine = {
  node: string
  waitsFor:
    | 'mutex'
    | 'nil-channel'
    | 'reply'
    | 'send'
    | 'receive'
    | 'select'
    | 'wait-group'
    | 'condition'
    | 'sleep'
  /** Its frames in the learner's code, innermost first. */
  frames: CodeLine[]
  /** The message that it's handling, if it was started to do that and we know which. */
  handles: HandledMessage | undefined
  /** Set if it's a handler of an unknown message, or if no goroutine of its node is reading stdin. */
  mayHoldRequest: boolean
  /** For a mutex, the last call to lock one of that name. It may be a read of ours. `isLeftLocked` is a guess from the lines that ran. */
  lockedBy?: { call: RecordedCall; line: CodeLine; isLeftLocked: boolean } | undefined
}

/** `msgId` is -1 if the message has none. */
export type HandledMessage = { type: string; src: string; msgId: number }

/** What the learner's code did in one run. */
export type RecordedCode = {
  kind: 'recorded'
  /** The program's entry point. */
  file: string
  /** The text of each of the program's files. A file that doesn't parse has no outline. */
  sources: { [file: string]: string }
  outlines: { [file: string]: SourceOutline | undefined }
  /** Every version of the task's stub and each file's lines, after `tagSyntax`, to tell our code from the learner's. */
  tagged?: { stubs: string[]; sources: { [file: string]: string[] } }
  /** In execution order. */
  calls: RecordedCall[]
  /** Go only. Those of the nodes that were running when the recording ended, and the last of our reads of each node. */
  goroutines?: { at: number; waiting: WaitingGoroutine[]; lastReads: RecordedCall[] }
  /** The index of the call that caused the run's unhandled rejection, if it has one. */
  rejectingCall?: number | undefined
  /** Set if the recording stopped early, at this simulated time in ms. */
  until?: number | undefined
  /** Set if the recording skipped to this time. It then has no variables, and only the startups and timers of earlier calls. */
  from?: number | undefined
}

export type RecordingLimit = {
  /** A longer run is recorded only up to the time of this event. */
  maxEvents?: number
  /** A simulated time. If `maxEvents` doesn't reach it, the calls at that time are recorded instead. */
  mustInclude?: number
  /** The time of a failure. A Go recording ends just after it, so that its goroutines are those of the failure. */
  failsAt?: number | undefined
}

export type CodeRecording =
  | RecordedCode
  /** `program-changed` means that the program no longer produces the same trace. */
  | {
      kind: 'unavailable'
      reason: 'unsupported-language' | 'program-changed' | 'too-large' | 'did-not-finish'
    }
