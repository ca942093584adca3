import type { StateComparison } from '../rules/checks/state-comparison.ts'
import type { Value } from '../simulator/protocol/message.ts'

/**
 * One failure, ready to draw. Everything in it comes from one run. The terminal, print and HTML renderers lay it out,
 * and never select, rank or reword. Times are in simulated ms.
 */
export type Explanation = {
  /** The failed check's name, and what went wrong. */
  title: string
  headline: string
  /** Set if the check is a star, which doesn't fail the task. */
  isStar: boolean
  picture: Picture
  /** In time order. There's at least one. */
  events: ExplainedEvent[]
  /** The index of the event whose code is the most likely to hold the bug. */
  opensOn: number
  cause?: { title: string; fix: string; observed: string } | undefined
}

export type Picture =
  /** The events themselves, on a lifeline for each of `nodes`. `outcome` is what they had when the check failed. */
  | { kind: 'sequence'; nodes: string[]; outcome?: { at: number; states: NodeOutcome[] } | undefined }
  /** When `value`, written at `from`, reached each node. */
  | {
      kind: 'spread'
      value: Value
      from: number
      to: number
      limitAt?: number | undefined
      rows: SpreadRow[]
      partitions: { from: number; to: number }[]
    }
  /** `caption` says exactly which messages were counted. */
  | { kind: 'tally'; caption: string; unit: 'messages' | 'bytes'; rows: TallyRow[] }
  | { kind: 'tree'; caption: string; rows: TreeRow[] }

export type NodeOutcome = { node: string; text: string; isWrong: boolean }

/** A row for several nodes has the time of the last arrival. Without `arrivesAt`, the value never arrived. */
export type SpreadRow = {
  label: string
  nodes: string[]
  arrivesAt?: number | undefined
  note: string
  isWrong: boolean
}

export type TallyRow = { label: string; nodes: string[]; count: number; note: string }

/** A root or a node that has children. `path` continues through each only child, and `children` are its last node's. */
export type TreeRow = { path: string[]; depth: number; children: string[]; note: string; isWrong: boolean }

export type ExplainedEvent = {
  at: number
  /** The node that acted, or should have. */
  node?: string | undefined
  /** An index into `Trace.events`. A timer that sent nothing has none, and neither has something that didn't happen. */
  eventId?: number | undefined
  /** `missing` should have happened, and `note` is context. */
  kind: 'message' | 'client' | 'timer' | 'fault' | 'missing' | 'note'
  /** The event in a sentence or two. */
  text: string
  /** For a message between nodes. It takes the place of `text` on a diagram. */
  arrow?: Arrow | undefined
  changes: NodeChange[]
  comparison?: StateComparison | undefined
  /** Absent for a program that can't be instrumented, and until the instrumented rerun has finished. */
  code?: CodeExcerpt | undefined
}

/** A message that is `in-flight` arrives at a later event. `remark` is what the text says beyond the arrow. */
export type Arrow = {
  from: string
  to: string
  label: string
  outcome: 'delivered' | 'in-flight' | 'dropped'
  dropReason?: string | undefined
  /** Set on the arrival of a message that an earlier event shows in flight. */
  sentAt?: number | undefined
  remark?: string | undefined
}

/** A change to what a node's reads return, or to one of the program's variables. */
export type NodeChange = { node: string; text: string; isVariable: boolean }

/** One call into the program: at `node`, at time `at`, and triggered by `eventId`. `lines` are in source order. */
export type CodeExcerpt = {
  title: string
  node: string
  at: number
  eventId?: number | undefined
  lines: ExcerptLine[]
}

export type ExcerptLine = {
  /** Relative to the graded file's folder. */
  file: string
  line: number
  text: string
  /** Whether the call executed this line. The others are there because the call depends on them. */
  hasRun: boolean
  /** What the line did or read, such as "removed 7 from outbox". */
  notes: string[]
  /** A view with room for n lines shows the ranks below n. Rank 0 is the line to open an editor at. */
  rank: number
}
