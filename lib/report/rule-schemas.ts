// The parts of a report whose types belong to the rules.

import { z } from 'zod'
import { schemaFor } from '../common/schema-for.ts'
import { type StateComparison, stateReasons } from '../rules/checks/state-comparison.ts'
import type { Step } from '../rules/checks/steps.ts'
import type { OriginalExercise } from '../rules/grader/grader.ts'
import type { Debrief } from '../rules/grader/lesson.ts'
import { count, flag, string, strings, taskNumberSchema, time, value } from './schema-fields.ts'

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
})

export const standsFor = z.object({ kind: z.enum(['request', 'fault']), count })

export const comparison = schemaFor<StateComparison>()(
  z.object({ node: string, subject: value, rows: z.array(stateRow) }),
)

export const step = schemaFor<Step>()(
  z.object({
    // Renderers accept a kind of event that they don't know.
    kind: string.pipe(z.custom<Step['kind']>()),
    text: string,
    at: time,
    eventId: count.optional(),
    node: string.optional(),
    link: z.object({ from: string, to: string }).optional(),
    value: value.optional(),
    isCause: z.literal(true).optional(),
    isDecisive: z.literal(true).optional(),
    showsCode: z.literal(true).optional(),
    isSelfContained: z.literal(true).optional(),
    isContext: z.literal(true).optional(),
    standsFor: standsFor.optional(),
    comparison: comparison.optional(),
    passesIf: z.enum(['delivered', 'lost', 'removed']).optional(),
    restatesMessage: z.object({ value: value.optional() }).optional(),
  }),
)

const table = z.object({
  columns: z.array(z.object({ heading: string, unit: z.enum(['ms', 'bytes', 'fraction']).optional() })),
  rows: z.array(z.array(value.nullable())),
})

const axis = z.object({ column: count, limit: z.number().positive() })
const plot = z.object({ x: axis, y: axis }).optional()

export const debrief = schemaFor<Debrief>()(
  z.object({
    findings: z.discriminatedUnion('kind', [
      z.object({
        kind: z.literal('measured'),
        summary: string,
        table,
        plot,
        method: string.optional(),
        whyPassStands: string.optional(),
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
  }),
)

export const originalExercise = schemaFor<OriginalExercise & { commandLine?: string[] }>()(
  z.object({
    name: string,
    test: z.object({
      workload: string,
      nodeCount: count.optional(),
      timeLimit: count,
      rate: count,
      latency: count.optional(),
      nemesis: string.optional(),
    }),
    /** The program and its arguments, if it was graded with `--bin`. */
    commandLine: strings.optional(),
  }),
)
