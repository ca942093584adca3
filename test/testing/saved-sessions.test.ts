import { execFile } from 'node:child_process'
import { copyFileSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { workspaceFiles } from '../../lib/course/workspace/templates.ts'
import { loadGrader } from '../../lib/grading/grader/load-grader.ts'
import { buildSeededPlan } from '../../lib/grading/grader/planned-runs.ts'
import { runBundle } from '../../lib/grading/grader/run-plans.ts'
import { exportVitestTest } from '../../lib/grading/playground/export-test.ts'
import { readPlanFile, writePlanFile } from '../../lib/grading/playground/plan-file.ts'
import { advanceWithTraffic, sendRequest } from '../../lib/grading/playground/requests.ts'
import { createPlaygroundPlan, preparePlanForPlayground } from '../../lib/grading/playground/setup.ts'
import { advancePlan, applyAction, truncatePlan } from '../../lib/grading/scenarios/live-plan.ts'
import type { Plan, PlannedOperation } from '../../lib/simulator/trace/plan.ts'
import type { Cluster, ClusterOptions } from '../../lib/testing/api.ts'
import { createCluster } from '../../lib/testing/main.ts'
import { createCleanEnv, createTempDir, programPath } from '../cli/workbench.ts'
import { bundleOrThrow, openSandbox } from '../runtime/sandbox/harness.ts'
import { playRandomSession } from './random-session.ts'

const root = findPackageRoot()

async function setUp(task: string) {
  const file = programPath(task, 'solution.ts')
  const grader = await loadGrader(root, resolveTask(task, { cwd: root }))
  const bundle = await bundleOrThrow(file)
  const sandbox = openSandbox(1)
  const runFromScratch = async (plan: Plan) => (await runBundle(sandbox, bundle, [plan]))[0]
  const exportTest = (plan: Plan, testPath = join(createTempDir(), 'cut.test.ts')) =>
    exportVitestTest({ task, grader, plan, programPath: file, testPath })
  return { grader, live: sandbox.openLiveRun(bundle), runFromScratch, exportTest }
}

/** Runs an exported test in this process, up to its assertions, and returns its cluster. */
async function runUntilAssertions(testPath: string): Promise<Cluster | undefined> {
  const script = readFileSync(testPath, 'utf8')
    .replace(/^import .*$/gm, '')
    .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(testPath)))
    .replace(/^ {2}\/\/ .*/m, 'return cluster')
  let result: Promise<Cluster> | undefined
  const test = (_name: string, _options: object, run: () => Promise<Cluster>) => {
    result = run()
  }
  new Function('createCluster', 'test', script)(createCluster, test)
  return result
}

it.each(['1.5', '2.4', '4.3', '4.4'])(
  'a saved plan replays the trace that was shown, in 25 random sessions of task %s',
  async (task) => {
    const { grader, live, runFromScratch } = await setUp(task)
    const path = join(createTempDir(), 'session.plan.json')
    for (let index = 0; index < 25; index++) {
      const shown = await playRandomSession(live, grader, Number(task) * 1000 + index, 8)
      writePlanFile(path, { task, plan: shown.plan })
      const { plan } = await readPlanFile(path)
      expect(JSON.stringify(await runFromScratch(plan))).toBe(JSON.stringify(shown))
    }
  },
)

describe('an exported test', () => {
  it.each(['1.5', '4.4', '5.2'])('reproduces random sessions of task %s', async (task) => {
    const { grader, live, exportTest } = await setUp(task)
    for (let index = 0; index < 2; index++) {
      const shown = await playRandomSession(live, grader, Number(task) * 1000 + index, 12)
      const [testPath = '', ...others] = exportTest(shown.plan)
      // No call sends only the read of a read-then-write, which is what a rewind between the two leaves.
      const count = (isMatch: (operation: PlannedOperation) => unknown) =>
        shown.plan.operations.filter(isMatch).length
      const isSplit = count(({ body }) => body.type === 'vv_read') > count(({ copies }) => copies)
      expect(others).toHaveLength(isSplit ? 1 : 0)
      expect((await runUntilAssertions(testPath))?.trace).toEqual(shown.events)
    }
  })

  it('loads a plan file for a branch of a graded run', async () => {
    const { grader, live, exportTest } = await setUp('1.5')
    const [graded] = grader.scenarios.map((scenario) => buildSeededPlan(scenario, 1001))
    const branch = truncatePlan(preparePlanForPlayground(graded as Plan), 1500)
    const shown = await live.runTo(advancePlan(applyAction(branch, { kind: 'crash', node: 'n1' }), 500))
    const [testPath = '', planPath = ''] = exportTest(shown.plan)
    expect((await readPlanFile(planPath)).plan).toEqual(shown.plan)
    expect((await runUntilAssertions(testPath))?.trace).toEqual(shown.events)
  })

  it('sends any JSON unchanged, and keeps a minute of traffic to one call', async () => {
    const { grader, exportTest } = await setUp('0.1')
    const body = JSON.parse(`{"type":"echo","echo":{"__proto__":1,"a-b":"'\\"\\\\\\n\${x}"}}`)
    const start = sendRequest(grader, createPlaygroundPlan(grader, { nodes: 1, seed: 1 }), 'n1', body)
    const [testPath = ''] = exportTest(advanceWithTraffic(grader, start, 60_000, 10))
    expect(readFileSync(testPath, 'utf8').match(/await cluster\..*/g)).toHaveLength(2)
    const request = (await runUntilAssertions(testPath))?.trace.find((event) => event.kind === 'send')
    expect(JSON.stringify(request?.body.echo)).toBe(JSON.stringify(body.echo))
    expect(() => exportTest(start, testPath)).toThrow('already exists')
  })

  it('fails under vitest after a partition, unless the program retries', async () => {
    const { grader } = await setUp('1.1')
    const start = createPlaygroundPlan(grader, { nodes: 2, seed: 1 })
    const cut = applyAction(start, { kind: 'partition', from: ['n1'], to: ['n2'] })
    // The test must also undo this, or no retry would arrive in time.
    const slow = applyAction(cut, { kind: 'latency', latency: { kind: 'constant', ms: 10_000 } })
    const plan = advancePlan(sendRequest(grader, slow, 'n1', { type: 'broadcast', message: 7 }), 1000)
    const project = createTempDir({ 'vitest.config.mjs': workspaceFiles['vitest.config.mjs'] })
    mkdirSync(join(project, 'node_modules'))
    symlinkSync(root, join(project, 'node_modules/gossip-workbench'), 'junction')
    symlinkSync(join(root, 'node_modules/vitest'), join(project, 'node_modules/vitest'), 'junction')
    for (const [name, task] of Object.entries({ floods: '1.1', retries: '1.5' })) {
      const file = join(project, `${name} #1.ts`)
      copyFileSync(programPath(task, 'solution.ts'), file)
      exportVitestTest({
        task: '1.1',
        grader,
        plan,
        programPath: file,
        testPath: join(project, `tests/${name}.test.ts`),
      })
    }
    const args = [
      'node_modules/vitest/vitest.mjs',
      'run',
      '--reporter=json',
      '--no-isolate',
      '--maxWorkers=1',
    ]
    const { stdout } = await promisify(execFile)(process.execPath, args, {
      cwd: project,
      env: createCleanEnv(),
    }).catch((error: { stdout: string }) => error)
    const files: { name: string; assertionResults: unknown[] }[] = JSON.parse(stdout).testResults
    const findResults = (name: string) =>
      files.find((file) => file.name.endsWith(`${name}.test.ts`))?.assertionResults
    expect(findResults('floods')).toMatchObject([
      { status: 'failed', failureMessages: [expect.stringContaining('the state of n2')] },
    ])
    expect(findResults('retries')).toMatchObject([{ status: 'passed' }])
  })
})

describe('a cluster for a task', () => {
  const file = programPath('1.5', 'solution.ts')

  it("lists the live nodes' states, and lets options override the task's setup", async () => {
    const cluster = await createCluster({ file, task: '1.5', nodes: 4, topology: 'mesh', latencyMs: 1 })
    await cluster.partition(['n2'])
    await cluster.crash('n3')
    await cluster.send('n1', { type: 'broadcast', message: 7 })
    await cluster.advance(5)
    expect(cluster.replicas).toEqual({ n1: [7], n2: [], n4: [7] })
  })

  it.each<[string, Partial<ClusterOptions>, (cluster: Cluster) => unknown]>([
    ['no-task', {}, (cluster) => cluster.replicas],
    ['no-task', {}, (cluster) => cluster.advance(100, { requestsPerSecond: 10 })],
    ['no-task', { task: '5.4', file: programPath('5.4', 'solution.ts') }, (cluster) => cluster.replicas],
    ['unreadable-state', { task: '4.3' }, (cluster) => cluster.replicas],
    ['conflicting-options', { plan: 'a.plan.json', seed: 2 }, () => {}],
  ])('rejects misuse with %s', async (code, options, use) => {
    await expect(createCluster({ file, ...options }).then(use)).rejects.toMatchObject({ code })
  })
})

it('membership lists are equal even if each omits its own node', async () => {
  const folder = createTempDir({
    'node.ts': `export default function (node) {
  const list = () => node.peers.map((peer) => ({ node: peer, state: 'alive', incarnation: 0 }))
  node.on('members', () => ({ type: 'members_ok', members: list() }))
}`,
  })
  const { replicas } = await createCluster({ file: join(folder, 'node.ts'), task: '5.1', nodes: 2 })
  expect(replicas.n1).toHaveLength(2)
  expect(replicas.n2).toEqual(replicas.n1)
})
