import { dirname, isAbsolute, relative, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { writeGeneratedFile } from '../../course/workspace/user-files.ts'
import type { Json } from '../../simulator/protocol/message.ts'
import { type Latency, observesReplicas, type Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from '../grader/grader.ts'
import { getActiveFaults } from '../scenarios/live-plan.ts'
import { type ClusterCall, listClusterCalls } from './cluster-calls.ts'
import { writePlanFile } from './plan-file.ts'
import { settleMs } from './replay-plan.ts'

export type VitestExport = {
  /** The task's number. */
  task: string
  grader: Grader
  plan: Plan
  /** The absolute path of the program to test. */
  programPath: string
  /** The absolute path of the test, such as `tests/partition.test.ts` in the workspace. */
  testPath: string
}

/** A longer test is unreadable and slow, so it loads its plan instead. */
const maxCalls = 60

/**
 * Writes a test that reproduces the run, and returns the paths it wrote. If calls can't express the plan, as with a
 * branch of a graded run, the test loads a plan file next to it. Never replaces a test, which may have been edited.
 */
export function exportVitestTest(input: VitestExport): string[] {
  const { task, grader, plan, testPath } = input
  const calls = listClusterCalls(grader, plan)
  const usesCalls = calls !== undefined && calls.length <= maxCalls
  // Keeping ".test" in the name avoids replacing a plan that the learner saved.
  const planPath = `${testPath.replace(/\.\w+$/, '')}.plan.json`
  const text = renderVitestTest(input, usesCalls ? calls : { planPath })
  writeGeneratedFile(testPath, text, text)
  if (usesCalls) return [testPath]
  writePlanFile(planPath, { task, plan })
  return [testPath, planPath]
}

function renderVitestTest(
  { task, plan, programPath, testPath }: VitestExport,
  source: ClusterCall[] | { planPath: string },
): string {
  const setup = Array.isArray(source)
    ? [
        `const cluster = await createCluster({ file, task: ${toLiteral(task)}, nodes: ${plan.nodes.length}, seed: ${plan.seed} })`,
        ...renderCalls(source),
      ]
    : [
        `const plan = ${renderUrl(source.planPath, testPath)}`,
        'const cluster = await createCluster({ file, plan })',
      ]
  const claim = observesReplicas(plan) ? 'the replicas converge' : 'the program runs without errors'
  const title = `task ${task}: ${claim}`
  const body = [...setup, '', ...renderAssertions(plan)]
  return `import { createCluster } from 'gossip-workbench/testing'
import { ${observesReplicas(plan) ? 'expect, ' : ''}test } from 'vitest'

const file = ${renderUrl(programPath, testPath)}

test(${toLiteral(title)}, { timeout: 60_000 }, async () => {
${body.map((line) => line && `  ${line}`).join('\n')}
})
`
}

function renderAssertions(plan: Plan): string[] {
  if (!observesReplicas(plan))
    return [
      '// Each call rejects if the program throws. Add your own assertions on the replies from `cluster.request(...)`.',
    ]
  const { partitions, loss, latency, nodeStates } = getActiveFaults(plan, plan.until)
  const repairs: ClusterCall[] = []
  if (partitions.length > 0) repairs.push({ kind: 'heal' })
  if (loss > 0) repairs.push({ kind: 'loss', probability: 0 })
  // Slow links can keep a correct program from converging within `settleMs`.
  if (!isDeepStrictEqual(latency, plan.latency)) repairs.push({ kind: 'latency', latency: plan.latency })
  for (const node of plan.nodes) if (nodeStates[node] === 'paused') repairs.push({ kind: 'resume', node })
  return [
    '// The playground run ends here. Give the cluster time to converge, then compare the live nodes.',
    ...renderCalls([...repairs, { kind: 'advance', ms: settleMs, requestsPerSecond: 0 }]),
    'const states = cluster.replicas',
    'const everything = new Set(Object.values(states).flat())',
    'for (const [node, state] of Object.entries(states))',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is source code
    '  expect(new Set(state), `the state of ${node}`).toEqual(everything)',
  ]
}

function renderCalls(calls: ClusterCall[]): string[] {
  const healedByName = new Set(calls.map((call) => (call.kind === 'heal' ? call.name : undefined)))
  let partitionCount = 0
  return calls.map((call) => {
    const isNameImplied =
      call.kind === 'partition' &&
      call.name === `partition ${++partitionCount}` &&
      !healedByName.has(call.name)
    const [method, ...args] = toMethodCall(call, isNameImplied)
    return `await cluster.${method}(${args.map(toLiteral).join(', ')})`
  })
}

function toMethodCall(call: ClusterCall, isNameImplied: boolean): [method: string, ...args: Json[]] {
  switch (call.kind) {
    case 'advance': {
      const { ms, requestsPerSecond } = call
      return requestsPerSecond === 0 ? ['advance', ms] : ['advance', ms, { requestsPerSecond }]
    }
    case 'request':
      return ['send', call.node, call.body as Json]
    case 'partition': {
      const { from, to = [], name, isOneWay } = call
      const options = isNameImplied || name === undefined ? [] : [{ name }]
      return [isOneWay ? 'partitionOneWay' : 'partition', [...from], [...to], ...options]
    }
    case 'heal':
      return call.name === undefined ? ['heal'] : ['heal', call.name]
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return [call.kind, call.node]
    case 'clock-step':
      return ['stepClock', call.node, call.stepMs]
    case 'loss':
      return ['setLoss', call.probability]
    case 'latency':
      return ['setLatency', toLatencyArgument(call.latency)]
    case 'drop-message':
      return ['dropMessage', call.message]
    case 'duplicate-message':
      return ['duplicateMessage', call.message]
  }
}

function toLatencyArgument({ kind: _, ...fields }: Latency): Json {
  return 'ms' in fields ? fields.ms : fields
}

/** A relative URL keeps the test working when the workspace moves. */
function renderUrl(file: string, testPath: string): string {
  const path = relative(dirname(testPath), file)
  // On Windows, there is no relative path to another drive.
  if (isAbsolute(path)) return `new URL(${toLiteral(pathToFileURL(file).href)})`
  const url = path.split(sep).map(encodeURIComponent).join('/')
  return `new URL(${toLiteral(url.startsWith('../') ? url : `./${url}`)}, import.meta.url)`
}

/** Formats JSON as JavaScript, with single quotes and unquoted keys. */
function toLiteral(value: Json): string {
  if (typeof value === 'string')
    return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
  if (Array.isArray(value)) return `[${value.map(toLiteral).join(', ')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const fields = Object.entries(value).map(([key, field]) => `${toKey(key)}: ${toLiteral(field)}`)
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`
}

function toKey(key: string): string {
  // Unless it's computed, this key sets the object's prototype.
  if (key === '__proto__') return "['__proto__']"
  return /^[a-z_$][\w$]*$/i.test(key) ? key : toLiteral(key)
}
