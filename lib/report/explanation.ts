import { z } from 'zod'
import type { Json } from '../simulator/protocol/message.ts'
import { comparison, standsFor } from './rule-schemas.ts'
import { count, flag, string, strings, time, value } from './schema-fields.ts'

/**
 * One failure, ready to draw. Everything in it comes from one run. The terminal, print and HTML renderers lay it out,
 * and never select, rank or reword. Times are in simulated ms.
 */
export type Explanation = z.infer<typeof explanationSchema>
export type Picture = z.infer<typeof picture>
/** A row for several nodes has the time of the last arrival. Without `arrivesAt`, the value never arrived. */
export type SpreadRow = z.infer<typeof spreadRow>
export type TallyRow = z.infer<typeof tallyRow>
/** A root or a node that has children. `path` continues through each only child, and `children` are its last node's. */
export type TreeRow = z.infer<typeof treeRow>
export type ExplainedEvent = z.infer<typeof explainedEvent>
/** A message that is `in-flight` arrives at a later event. `remark` is what the text says beyond the arrow. */
export type Arrow = z.infer<typeof arrow>
/** A change to what a node's reads return, or to one of the program's variables. */
export type NodeChange = z.infer<typeof nodeChange>
/** One call into the program: at `node`, at time `at`, and triggered by `eventId`. */
export type CallExcerpt = z.infer<typeof callExcerpt>
export type ExcerptFunction = z.infer<typeof excerptFunction>

const interval = z.object({ from: time, to: time })
const nodeOutcome = z.object({ node: string, text: string, isWrong: flag })
const spreadRow = z.object({
  label: string,
  nodes: strings,
  arrivesAt: time.optional(),
  note: string,
  isWrong: flag,
})
const tallyRow = z.object({ label: string, nodes: strings, count, note: string })
const treeRow = z.object({ path: strings, depth: count, children: strings, note: string, isWrong: flag })

/** `caption` says exactly which messages were counted. */
export const tallySchema = z.object({
  kind: z.literal('tally'),
  caption: string,
  unit: z.enum(['messages', 'bytes']),
  rows: z.array(tallyRow),
})

const picture = z.discriminatedUnion('kind', [
  /** The events themselves, on a lifeline for each of `nodes`. `outcome` is what they had when the check failed. */
  z.object({
    kind: z.literal('sequence'),
    nodes: strings,
    outcome: z.object({ at: time, states: z.array(nodeOutcome) }).optional(),
  }),
  /** When `value`, written at `from`, reached each node. */
  interval.extend({
    kind: z.literal('spread'),
    value,
    /** Set if `value` is the ID of a store's entry. */
    record: z.record(string, z.unknown()).optional(),
    limitAt: time.optional(),
    partitions: z.array(interval),
    rows: z.array(spreadRow),
  }),
  tallySchema,
  z.object({
    kind: z.literal('tree'),
    caption: string,
    rows: z.array(treeRow),
  }),
])

const arrow = z.object({
  from: string,
  to: string,
  label: string,
  outcome: z.enum(['delivered', 'in-flight', 'dropped']),
  dropReason: string.optional(),
  /** Set on the arrival of a message that an earlier event shows in flight. */
  sentAt: time.optional(),
  remark: string.optional(),
})

const nodeChange = z.object({ node: string, text: string, isVariable: flag })

const columnRange = z.object({ from: count, to: count })

const excerptLine = z.object({
  line: count,
  text: string,
  hasRun: flag,
  /** The columns of the first part that didn't run, such as the `return` after a false condition. */
  skipped: columnRange.optional(),
  /** The other parts that didn't run, from left to right. */
  alsoSkipped: z.array(columnRange).optional(),
  /** What the line changed, sent or compared, such as "removed 7 from outbox". */
  notes: strings,
})

/** `file` is relative to the graded file's folder. */
const excerptFunction = z.object({
  file: string,
  lines: z.array(excerptLine),
  /** Set if it's still as the stub supplied it, and isn't blamed. It takes one line, until the learner asks for more. */
  isFolded: flag.optional(),
})

const callExcerpt = z.object({
  title: string,
  node: string,
  at: time,
  eventId: count.optional(),
  /** Where the editor opens. A shortened function keeps this line. */
  keyLine: z.object({ file: string, line: count }),
  /** Set if the key line threw the error that ended the run. */
  hasThrown: flag.optional(),
  /** The constants that the code uses, the handler, and then the helpers in the order that they ran. */
  functions: z.array(excerptFunction),
})

const explainedEvent = z.object({
  at: time,
  /** The node that acted, or should have. */
  node: string.optional(),
  /** An index into `Trace.events`. A timer that sent nothing has none, and neither has something that didn't happen. */
  eventId: count.optional(),
  /** `missing` should have happened, `error` ended the run, and `note` is context. */
  kind: z.enum(['message', 'client', 'timer', 'fault', 'missing', 'error', 'note']),
  /** The event in a sentence or two. */
  text: string,
  /** For a message between nodes. It takes the place of `text` on a diagram. */
  arrow: arrow.optional(),
  changes: z.array(nodeChange),
  comparison: comparison.optional(),
  /**
   * A view without room for every event keeps the lowest numbers, and counts what the others stand for. Events with 0
   * decide the failure, so they may take rows from the code.
   */
  priority: count.optional(),
  standsFor: standsFor.optional(),
  /** The event's call, and perhaps one that led to it. Absent if the event's code wasn't recorded. */
  calls: z.array(callExcerpt).optional(),
})

const slip = z.object({
  /** The name that was probably meant. */
  nearest: string.optional(),
  /** Whether the slip accounts for the failure, and so replaces the likely cause. */
  isCause: flag,
})
const messageSlip = slip.extend({ from: string, to: string, type: string })

export const slipSchema = z.discriminatedUnion('kind', [
  /** From the compiler. `file` is absolute, and `text` is the code on that line. */
  slip.extend({
    kind: z.literal('unknown-name'),
    name: string,
    isProperty: flag,
    file: string,
    line: count,
    text: string,
  }),
  messageSlip.extend({ kind: z.literal('unknown-node'), nodes: strings }),
  /** `not-supported` is the program's own error 10, which doesn't prove that it has no handler. */
  messageSlip.extend({ kind: z.enum(['no-handler', 'not-supported']) }),
])

const json: z.ZodType<Json> = z.json()

export const unusualDataSchema = z.object({
  role: z.enum(['key', 'value']),
  /** The run fails with `value`, and passes with `passesWith` in its place. */
  value: json,
  passesWith: json,
  /** A similar key or value of the run, which the failure also needs. */
  lookalike: json.optional(),
  /** If the run has several troublesome keys or values, how many other unusual ones were made plain for both reruns. */
  othersMadePlain: count,
})

export const explanationSchema = z.object({
  /** The failed check's name, and what went wrong. */
  title: string,
  headline: string,
  /** Set if the check is a star, which doesn't fail the task. */
  isStar: flag,
  picture,
  /** In time order. There's at least one. */
  events: z.array(explainedEvent).min(1),
  /** The index of the event whose code is the most likely to hold the bug. */
  opensOn: count,
  cause: z
    .object({ title: string, fix: string, observed: string, unusualData: unusualDataSchema.optional() })
    .optional(),
  /** Set if `cause` is a goroutine that can't continue. */
  isBlocked: flag.optional(),
  slip: slipSchema.optional(),
})
