import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  type NemesisName,
  nemesisNames,
  type TestSettings,
  type TopologyName,
  type WorkloadName,
} from '../../../grading/workloads/settings.ts'
import { UserError } from '../../../simulator/protocol/user-error.ts'
import type { Latency } from '../../../simulator/trace/plan.ts'
import { maxTestNodes, type TestInvocation } from './command.ts'

export function parseAvailability(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const fraction = text === 'total' ? 1 : Number(text)
  if (text.trim() !== '' && fraction >= 0 && fraction <= 1) return fraction
  throw new UserError('bad-availability', `--availability must be "total" or from 0 to 1, but got "${text}".`)
}

export function parseSettings(options: TestInvocation['options'], cwd: string): TestSettings {
  const { workload, timeLimit = 10, rate = 5, latency = 0, latencyDist = 'constant' } = options
  const { topology = 'grid', nemesis = '', nemesisInterval = 10, seed = 1, loss = 0, duplicate = 0 } = options
  if (workload === undefined)
    throw new UserError(
      'no-workload',
      "Specify a workload, such as -w broadcast. Maelstrom's default, lin-kv, isn't supported.",
    )
  // As in Maelstrom, --node-count overrides the other options.
  const nodeIds = options.nodeCount === undefined ? parseNodeIds(options, cwd) : undefined
  const nodeCount = options.nodeCount ?? nodeIds?.length ?? 5
  return {
    workload: workload as WorkloadName,
    topology: topology as TopologyName,
    nodes: nodeCount,
    ...(nodeIds && { nodeIds }),
    clients: parseConcurrency(options.concurrency ?? '1n', nodeCount),
    rate,
    loss,
    duplicate,
    seed,
    timeLimitMs: timeLimit * 1000,
    nemesisIntervalMs: nemesisInterval * 1000,
    latency: parseLatency(latencyDist, latency),
    nemesis: nemesis
      .split(/\s*,\s*/)
      .filter((word) => word !== '')
      .map(parseNemesis),
  }
}

function parseNodeIds(
  { nodesFile, nodeList, nodeId = [] }: TestInvocation['options'],
  cwd: string,
): string[] | undefined {
  if (nodesFile === undefined && nodeList === undefined && nodeId.length === 0) return undefined
  const listed = nodesFile === undefined ? '' : readNodesFile(resolve(cwd, nodesFile))
  const ids = [listed, nodeList ?? '', ...nodeId].flatMap((text) => text.match(/[^\s,]+/g) ?? [])
  const invalid = ids.find((id) => !/^n\d+$/.test(id))
  if (invalid !== undefined) {
    const tip = /^\d+$/.test(invalid) ? ` For ${invalid} nodes, use --node-count ${invalid}.` : ''
    throw new UserError('bad-nodes', `Node IDs must look like n1, but got "${invalid}".${tip}`)
  }
  if (ids.length === 0 || ids.length > maxTestNodes || new Set(ids).size < ids.length)
    throw new UserError('bad-nodes', `Specify 1 to ${maxTestNodes} different node IDs, as in --nodes n1,n2.`)
  return ids
}

function readNodesFile(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    throw new UserError('no-file', `Can't read ${file}. Check the path after --nodes-file.`)
  }
}

function parseConcurrency(text: string, nodes: number): number {
  const [, count, suffix] = /^([1-9]\d{0,3})(n?)$/.exec(text) ?? []
  if (count === undefined)
    throw new UserError(
      'bad-concurrency',
      `--concurrency must be a client count, such as 4, or a count per node, such as 4n, but got "${text}".`,
    )
  return Number(count) * (suffix === 'n' ? nodes : 1)
}

function parseNemesis(word: string): NemesisName {
  const name = nemesisNames.find((candidate) => candidate === word)
  if (name === undefined)
    throw new UserError('bad-nemesis', `Unknown fault "${word}". Choose from ${nemesisNames.join(', ')}.`)
  return name
}

function parseLatency(name: string, ms: number): Latency {
  switch (name) {
    case 'uniform':
      return { kind: 'uniform', min: 0, max: 2 * ms }
    case 'exponential':
      return { kind: 'exponential', mean: ms }
    default:
      return { kind: 'constant', ms }
  }
}
