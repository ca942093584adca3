import { z } from 'zod'
import { maxStars } from '../course/workspace/journal.ts'
import { pictureKinds } from '../rules/checks/finding.ts'
import { type StateRow, stateReasons } from '../rules/checks/state-comparison.ts'
import type { Step } from '../rules/checks/steps.ts'
import type { Debrief } from '../rules/grader/lesson.ts'
import { maxMs } from '../rules/scenarios/live-plan.ts'
import type { ExplainedEvent, Explanation } from './explanation.ts'
import type { CheckResult, Diagnosis, Report } from './report.ts'

/** Makes a new field of the type a compile error until the schema has it too. */
type Fields<Type> = Record<keyof Type, z.ZodType>

const string = z.string()
const strings = z.array(string)
const count = z.int().min(0)
const exerciseCost = z.object({ msgsPerOp: z.number(), medianMs: z.number(), maxMs: z.number() })
const time = z.number().min(0).max(maxMs)
const value = z.union([string, z.number()])
const run = { scenario: string, seed: count }
const runSize = z.object({ nodes: count, requests: count, faults: count, messages: count })

export const taskNumberSchema = string.regex(/^\d{1,3}\.\d{1,3}$/)

const stateRow = z.object({
  role: z.enum(['had', 'received', 'expected', 'has', 'assigned']),
  value: z.json().optional(),
  vc: z.record(string, z.number()).optional(),
  ts: z.number().optional(),
  tsAbove: z.number().optional(),
  clock: z.number().optional(),
  node: string.optional(),
  element: z.enum(['present', 'absent', 'add', 'remove']).optional(),
  tag: z.object({ node: string, at: time }).optional(),
  reason: z.enum(stateReasons).optional(),
} satisfies Fields<StateRow>)

const comparison = z.object({ node: string, subject: value, rows: z.array(stateRow) })

const step = z.object({
  kind: string,
  text: string,
  at: time,
  eventId: count.optional(),
  node: string.optional(),
  link: z.object({ from: string, to: string }).optional(),
  value: value.optional(),
  isCause: z.literal(true).optional(),
  comparison: comparison.optional(),
  passesIf: z.enum(['delivered', 'lost', 'removed']).optional(),
} satisfies Fields<Step>)

const check = z.object({
  id: string,
  name: string,
  status: z.enum(['passed', 'failed', 'skipped']),
  required: z.boolean(),
  notApplicable: z.literal(true).optional(),
  rule: string.optional(),
  message: string,
  reason: string.optional(),
  value: value.optional(),
  nodes: z.array(string).optional(),
  replyField: string.optional(),
  winners: z.array(value).optional(),
  steps: z.array(step).optional(),
  picture: z.enum(pictureKinds).optional(),
  traffic: z.object({ measured: z.number().optional(), limit: z.number().optional() }).optional(),
  scenario: string.optional(),
  seed: count.optional(),
  shrunkFrom: runSize.optional(),
  threshold: z.object({ quantity: string, failsWith: count, passesWith: count.optional() }).optional(),
  size: runSize.optional(),
  replay: string.optional(),
  at: time.optional(),
} satisfies Fields<CheckResult>)

const [flag, interval] = [z.boolean(), z.object({ from: time, to: time })]

const picture = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('sequence'),
    nodes: strings,
    outcome: z
      .object({ at: time, states: z.array(z.object({ node: string, text: string, isWrong: flag })) })
      .optional(),
  }),
  interval.extend({
    kind: z.literal('spread'),
    value,
    limitAt: time.optional(),
    partitions: z.array(interval),
    rows: z.array(
      z.object({ label: string, nodes: strings, arrivesAt: time.optional(), note: string, isWrong: flag }),
    ),
  }),
  z.object({
    kind: z.literal('tally'),
    caption: string,
    unit: z.enum(['messages', 'bytes']),
    rows: z.array(z.object({ label: string, nodes: strings, count, note: string })),
  }),
  z.object({
    kind: z.literal('tree'),
    caption: string,
    rows: z.array(z.object({ path: strings, depth: count, children: strings, note: string, isWrong: flag })),
  }),
])

const explainedEvent = z.object({
  at: time,
  node: string.optional(),
  eventId: count.optional(),
  kind: z.enum(['message', 'client', 'timer', 'fault', 'missing', 'note']),
  text: string,
  arrow: z
    .object({
      from: string,
      to: string,
      label: string,
      outcome: z.enum(['delivered', 'in-flight', 'dropped']),
      dropReason: string.optional(),
      sentAt: time.optional(),
      remark: string.optional(),
    })
    .optional(),
  changes: z.array(z.object({ node: string, text: string, isVariable: flag })),
  comparison: comparison.optional(),
  code: z
    .object({
      title: string,
      node: string,
      at: time,
      eventId: count.optional(),
      lines: z.array(
        z.object({ file: string, line: count, text: string, hasRun: flag, notes: strings, rank: count }),
      ),
    })
    .optional(),
} satisfies Fields<ExplainedEvent>)

const explanation = z.object({
  title: string,
  headline: string,
  isStar: flag,
  picture,
  events: z.array(explainedEvent).min(1),
  opensOn: count,
  cause: z.object({ title: string, fix: string, observed: string }).optional(),
} satisfies Fields<Explanation>)

const diagnosis = z.object({
  slug: string,
  title: string,
  evidence: string,
  eventIds: z.array(count).optional(),
  cause: string,
  fix: string,
  check: string.optional(),
  ...run,
  size: runSize,
} satisfies Fields<Diagnosis>)

const table = z.object({
  columns: z.array(z.object({ heading: string, unit: z.enum(['ms', 'bytes', 'fraction']).optional() })),
  rows: z.array(z.array(value.nullable())),
})

const axis = z.object({ column: count, limit: z.number().positive() })
const plot = z.object({ x: axis, y: axis }).optional()

const debrief = z.object({
  findings: z.discriminatedUnion('kind', [
    z.object({
      kind: z.literal('measured'),
      summary: string,
      table,
      plot,
      limitation: string,
      demo: z.literal('lost-write').optional(),
    }),
    z.object({ kind: z.literal('unmeasured'), reason: string }),
  ]),
  question: string,
  challenge: string.optional(),
  rematch: z.object({ task: taskNumberSchema, isBroken: flag, outcome: string }).optional(),
  isComparable: z.boolean(),
  completesTrack: z.boolean(),
  next: z.object({ number: taskNumberSchema, title: string }).optional(),
} satisfies Fields<Debrief>)

const search = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('exhaustive'),
    schedules: z.number().min(0),
    nodes: count,
    values: count,
    faults: count,
    messagesPerLink: count,
  }),
  z.object({ kind: z.literal('too-many-schedules') }),
  z.object({ kind: z.literal('too-heavy') }),
  z.object({ kind: z.literal('crashed'), detail: string }),
])

const uninjectedFaults = z.array(z.enum(['pause', 'clock-skew', 'crash-after-sending']))

/** Every renderer can handle a report that this accepts. It doesn't limit the length of strings or arrays. */
export const reportSchema = z.object({
  task: taskNumberSchema,
  slug: string,
  file: string.regex(/^[^\0]*$/),
  programHash: string,
  verdict: z.enum([
    'passed',
    'violated',
    'build-error',
    'threw',
    'stuck',
    'out-of-memory',
    'budget-exceeded',
    'inconclusive',
  ]),
  fatalError: string,
  line: count.optional(),
  sourceLine: string.optional(),
  frame: string.optional(),
  endedIn: z.object({ ...run, replay: string.optional(), circumstances: strings }).optional(),
  isUnsupported: z.literal(true).optional(),
  stars: count.max(maxStars),
  isReplay: z.literal(true).optional(),
  isStub: z.literal(true).optional(),
  passedWith: z.string().optional(),
  durationMs: time,
  realTime: z.object({ scenarios: count, of: count, uninjectedFaults }).optional(),
  checks: z.array(check),
  explanation: explanation.optional(),
  mistakes: z.array(diagnosis),
  differences: z
    .object({
      exercise: string,
      rules: z.array(z.object({ id: string, message: string })),
      isCorrect: z.boolean(),
      budgets: z.array(exerciseCost.extend({ name: string })).optional(),
      cost: exerciseCost.optional(),
      failedNemesis: string.optional(),
      otherFailure: string.optional(),
      test: z.object({
        workload: string,
        nodeCount: count.optional(),
        timeLimit: count,
        rate: count,
        latency: count.optional(),
        nemesis: string.optional(),
      }),
      commandLine: strings.optional(),
    })
    .optional()
    // A grade that an earlier version saved must stay readable, and it doesn't depend on this.
    .catch(undefined),
  overBudget: z.object({ isCorrect: z.boolean() }).optional(),
  notes: z
    .array(
      z.object({
        id: z.enum([
          'endless-retries',
          'reply-loop',
          'stopped-run',
          'skipped-runs',
          'unfair-runs',
          'fewer-runs',
          'unreached-limits',
        ]),
        message: string,
      }),
    )
    .optional(),
  search: search.optional(),
  metrics: z.record(string, z.number()),
  measured: z.object(run).optional(),
  debrief: debrief.optional(),
} satisfies Fields<Report>) as z.ZodType<Report>
