// Tests often run without a type checker, so this checks the types that api.ts declares. Ranges and node IDs are checked
// where they are used.

import { z } from 'zod'
import { UserError } from '../common/user-error.ts'
import { findSchemaIssue, formatIssue, messageId } from '../playground/play/plan-schema.ts'
import type { Cluster, ClusterOptions } from './api.ts'

type ClusterMethods = Omit<Cluster, 'nodes' | 'now' | 'trace' | 'replicas'>

const string = z.string()
const number = z.number()
const node = string
const nodes = z.array(node)
const path = z.union(
  [
    string.regex(/^[^\0]+$/, 'expected a path'),
    z.object({ href: string.startsWith('file://', 'expected a file URL') }),
  ],
  'expected a path or a file URL',
)
const latencyMs = z.union(
  [number, z.strictObject({ min: number, max: number }), z.strictObject({ mean: number })],
  'expected a number, { min, max } or { mean }',
)
const topology = z.union(
  [string, z.literal(false), z.record(node, nodes)],
  'expected a shape, false, or a map from each node to an array of neighbors',
)
const clusterOptions = z.strictObject({
  file: path,
  task: string.optional(),
  plan: path.optional(),
  nodes: number.optional(),
  seed: number.optional(),
  topology: topology.optional(),
  latencyMs: latencyMs.optional(),
  startSpreadMs: number.optional(),
  duplicate: number.optional(),
  clockSkewMs: z.record(node, number).optional(),
} satisfies Record<keyof ClusterOptions, z.ZodType>)
const partitionOptions = z.strictObject({ name: string.optional() }).optional()

/** Each function's parameters, in order. `copyRequest` checks request bodies. */
const parameters = {
  createCluster: { options: clusterOptions },
  grade: { options: z.strictObject({ task: string, file: path, seed: number.optional() }) },
  advance: { ms: number, traffic: z.strictObject({ requestsPerSecond: number }).optional() },
  request: { node, body: z.unknown(), options: z.strictObject({ timeoutMs: number.optional() }).optional() },
  send: { node },
  partition: { left: nodes, right: nodes.optional(), options: partitionOptions },
  partitionOneWay: { from: nodes, to: nodes.optional(), options: partitionOptions },
  heal: { name: string.optional() },
  setLoss: { probability: number },
  setLatency: { latencyMs },
  dropMessage: { message: messageId },
  duplicateMessage: { message: messageId },
  crash: { node },
  restart: { node },
  pause: { node },
  resume: { node },
  stepClock: { node, ms: number },
} satisfies Record<keyof ClusterMethods | 'createCluster' | 'grade', z.ZodRawShape>

export function checkArguments(name: keyof typeof parameters, args: unknown[]): void {
  for (const [index, [parameter, schema]] of Object.entries(parameters[name]).entries()) {
    const issue = findSchemaIssue(schema, args[index], [parameter])
    if (issue !== undefined)
      throw new UserError('invalid-argument', `Invalid call to ${name}(). ${formatIssue(issue)}.`)
  }
}

/** Makes each method reject invalid arguments before it runs. */
export function withArgumentChecks(methods: ClusterMethods): ClusterMethods {
  const entries = Object.entries(methods).map(([name, method]) => [
    name,
    async (...args: unknown[]) => {
      checkArguments(name as keyof ClusterMethods, args)
      return await Reflect.apply(method, undefined, args)
    },
  ])
  return Object.fromEntries(entries)
}
