import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { UserError } from '../common/user-error.ts'
import { defaultSeed, maxSeed } from '../course/track/default-seed.ts'
import { resolveTask } from '../course/track/resolve-task.ts'
import { findPackageRoot } from '../course/track/root.ts'
import { checkProgramFile } from '../course/workspace/program-file.ts'
import { readPlanFile } from '../playground/play/plan-file.ts'
import {
  buildFeaturedPlan,
  createTaskPlan,
  getPlaygroundDefaults,
  preparePlanForPlayground,
} from '../playground/play/setup.ts'
import type { Grader } from '../rules/grader/grader.ts'
import { loadGrader } from '../rules/grader/load-grader.ts'
import {
  type LivePlanSetup,
  maxMs,
  requireNodes,
  requireNumber,
  startLivePlan,
} from '../rules/scenarios/live-plan.ts'
import {
  fullMeshTopology,
  lineTopology,
  nodeIds,
  ringTopology,
  starTopology,
} from '../rules/scenarios/topologies.ts'
import { copyBody } from '../simulator/protocol/json-copy.ts'
import type { Body } from '../simulator/protocol/message.ts'
import { defaultCaps, type Latency, type Plan, type Topology } from '../simulator/trace/plan.ts'
import { defaultStartSpreadMs, maxStartSpreadMs } from '../simulator/trace/start-times.ts'
import type { ClusterOptions, LatencyMs, ProgramPath } from './api.ts'
import { buildTopology, maxNodes, raiseCapsIfLarge } from './limits.ts'

const shapes = {
  mesh: fullMeshTopology,
  line: lineTopology,
  ring: (count: number) => (count > 2 ? ringTopology(count) : lineTopology(count)),
  star: starTopology,
}

/** Returns the absolute path of a program that exists. */
export function resolveProgram(file: ProgramPath): string {
  if (typeof file === 'string') {
    checkProgramFile(resolve(file), 'Paths are relative to the working directory.')
    return resolve(file)
  }
  checkProgramFile(fileURLToPath(file.href))
  return fileURLToPath(file.href)
}

export function resolveSeed(seed = defaultSeed): number {
  requireInteger('seed', seed, 0, maxSeed)
  return seed
}

/** Returns the plan that a cluster starts with, and the grader of its task, if it has one. */
export async function loadInitialPlan(options: ClusterOptions): Promise<{ plan: Plan; grader?: Grader }> {
  const { file: _, plan: planPath, ...others } = options
  if (planPath !== undefined) {
    const [conflict] = Object.entries(others).find(([, value]) => value !== undefined) ?? []
    if (conflict !== undefined)
      throw new UserError(
        'conflicting-options',
        `The plan file sets up the cluster, so remove "${conflict}".`,
      )
    const { task, plan } = await readPlanFile(
      typeof planPath === 'string' ? planPath : fileURLToPath(planPath.href),
    )
    return { plan: preparePlanForPlayground(plan), grader: await loadTaskGrader(task) }
  }
  if (options.task === undefined) return { plan: raiseCapsIfLarge(startLivePlan(toPlanSetup(options))) }
  const overrides = structuredClone(others)
  const grader = await loadTaskGrader(options.task)
  const defaults = getPlaygroundDefaults(grader)
  const { nodes: count = defaults.count } = overrides
  const custom = toPlanSetup({ ...overrides, nodes: count, topology: overrides.topology ?? false })
  const topology =
    overrides.topology === undefined
      ? defaults.shape && buildTopology(defaults.shape, count)
      : custom.topology
  const plan = {
    ...createTaskPlan(grader, { count, seed: custom.seed, topology }),
    // The playground slows messages down so that they can be watched. A test needs the network that the task is graded on.
    latency: overrides.latencyMs === undefined ? buildFeaturedPlan(grader).latency : custom.latency,
    ...(overrides.startSpreadMs !== undefined && { startSpreadMs: overrides.startSpreadMs }),
    ...(overrides.duplicate !== undefined && { duplicate: overrides.duplicate }),
    ...(overrides.clockSkewMs !== undefined && { skew: overrides.clockSkewMs }),
  }
  return { plan: raiseCapsIfLarge(plan), grader }
}

function loadTaskGrader(name: string): Promise<Grader> {
  return loadGrader(findPackageRoot(), resolveTask(name, { cwd: process.cwd() }))
}

/** Validates and copies the options. Later changes to them would otherwise rewrite the cluster's history. */
function toPlanSetup(options: Omit<ClusterOptions, 'file'>): LivePlanSetup {
  const { nodes: count = 3, topology = 'mesh', latencyMs = 10, duplicate = 0, clockSkewMs = {} } = options
  const { startSpreadMs = defaultStartSpreadMs } = options
  requireInteger('startSpreadMs', startSpreadMs, 0, maxStartSpreadMs)
  requireInteger('nodes', count, 1, maxNodes)
  requireNumber('duplicate', duplicate, 0, 1)
  const nodes = nodeIds(count)
  requireNodes(nodes, Object.keys(clockSkewMs))
  for (const ms of Object.values(clockSkewMs)) requireNumber('clockSkewMs', ms, -maxMs, maxMs)
  return {
    scenario: 'test',
    seed: resolveSeed(options.seed),
    nodes,
    ...(topology !== false && { topology: toTopology(topology, nodes) }),
    latency: toLatency(latencyMs),
    duplicate,
    startSpreadMs,
    skew: { ...clockSkewMs },
    services: true,
    contract: {},
  }
}

export function copyRequest(body: unknown): Body {
  const copy = copyBody(body, defaultCaps.messageBytes)
  if (copy.kind === 'copied') return copy.body
  const detail = copy.kind === 'invalid' ? copy.detail : 'it exceeds 1 MB'
  throw new UserError('invalid-request', `Can't send the request: ${detail}.`)
}

function toTopology(
  topology: Exclude<ClusterOptions['topology'], false | undefined>,
  nodes: string[],
): Topology {
  if (typeof topology === 'object') {
    requireNodes(nodes, Object.entries(topology).flat(2))
    return Object.fromEntries(nodes.map((node) => [node, [...(topology[node] ?? [])]]))
  }
  if (Object.hasOwn(shapes, topology)) return buildTopology(shapes[topology], nodes.length)
  throw new UserError(
    'unknown-topology',
    `Unknown topology "${topology}". Use ${Object.keys(shapes).join(', ')}, or a map from each node to its neighbors.`,
  )
}

export function toLatency(latencyMs: LatencyMs): Latency {
  if (typeof latencyMs !== 'object') {
    requireNumber('latencyMs', latencyMs, 0, maxMs)
    return { kind: 'constant', ms: latencyMs }
  }
  if ('mean' in latencyMs) {
    requireNumber('latencyMs.mean', latencyMs.mean, 0, maxMs)
    return { kind: 'exponential', mean: latencyMs.mean }
  }
  const { min, max } = latencyMs
  requireNumber('latencyMs.min', min, 0, maxMs)
  requireNumber('latencyMs.max', max, min, maxMs)
  return { kind: 'uniform', min, max }
}

function requireInteger(name: string, value: number, min: number, max: number): void {
  requireNumber(name, value, min, max)
  if (!Number.isInteger(value))
    throw new UserError('out-of-range', `${name} must be an integer, but got ${value}.`)
}
