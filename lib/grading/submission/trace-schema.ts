import { z } from 'zod'
import type { RunEnd, TraceEventKind } from '../../simulator/trace/event.ts'
import { planSchema } from '../playground/plan-schema.ts'

const [string, number] = [z.string(), z.number()]
const node = string
const location = z.object({ file: string, line: number }).optional()
const envelope = { message: number, src: string, dest: string }
const change = { node, value: z.union([string, number]), record: z.object({}).optional() }
const abnormalExit = { node, while: string, stack: string, location, packageName: string.exactOptional() }

const eventFields = {
  start: { node, isRestart: z.boolean() },
  crash: { node },
  pause: { node },
  resume: { node },
  clock: { node, stepMs: number },
  partition: { name: string, links: z.array(z.object({ from: z.array(node), to: z.array(node) })) },
  heal: { name: string },
  send: { ...envelope, body: z.object({ type: string }) },
  deliver: envelope,
  drop: { ...envelope, reason: string, by: string.optional() },
  timer: { node },
  learn: change,
  forget: change,
  repeat: change,
  unreadable: { node, reason: string, problem: string },
  log: { node, text: string, location },
  timeout: envelope,
} satisfies Record<TraceEventKind, z.ZodRawShape>

const endFields = {
  finished: {},
  capped: { ...abnormalExit, cap: string, limit: number },
  'no-program': { detail: string },
  threw: { ...abnormalExit, error: string },
  stuck: abnormalExit,
  'out-of-memory': { ...abnormalExit, limitMb: number },
} satisfies Record<RunEnd['kind'], z.ZodRawShape>

/** Checks the shape of a Trace, but not that its events are consistent with each other. */
export const traceSchema = z.object({
  version: z.literal(1),
  plan: planSchema,
  events: z.array(createUnion(eventFields, { id: number, at: number, cause: number.optional() })),
  end: createUnion(endFields, { at: number }),
})

function createUnion(fieldsByKind: Record<string, z.ZodRawShape>, shared: z.ZodRawShape) {
  const options = Object.entries(fieldsByKind).map(([kind, fields]) =>
    z.object({ kind: z.literal(kind), ...shared, ...fields }),
  )
  return z.discriminatedUnion('kind', options as [(typeof options)[number]])
}
