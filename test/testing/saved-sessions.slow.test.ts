import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { readPlanFile, serializePlanFile } from '../../lib/playground/play/plan-file.ts'
import { advanceWithTraffic, listRequests, sendRequest } from '../../lib/playground/play/requests.ts'
import { createPlaygroundPlan } from '../../lib/playground/play/setup.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { runBundle } from '../../lib/rules/grader/run-plans.ts'
import { getActiveFaults } from '../../lib/rules/scenarios/active-faults.ts'
import { applyAction, truncatePlan } from '../../lib/rules/scenarios/live-plan.ts'
import { listInFlight } from '../../lib/rules/scenarios/messages.ts'
import { pickRandom } from '../../lib/rules/scenarios/sampling.ts'
import type { LiveRun } from '../../lib/runtime/sandbox/live-run.ts'
import type { Body } from '../../lib/simulator/protocol/message.ts'
import { createRng, type Rng } from '../../lib/simulator/random.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { createCluster } from '../../lib/testing/main.ts'
import { createTempDir, programPath } from '../cli/workbench.ts'
import { bundleOrThrow, openSandbox } from '../runtime/sandbox/harness.ts'

it.each(['1.5', '2.4', '4.3', '4.4'])(
  'a saved plan replays the trace that was shown, in 25 random sessions of task %s',
  async (task) => {
    const root = findPackageRoot()
    const file = programPath(task, 'solution.ts')
    const grader = await loadGrader(root, resolveTask(task, { cwd: root }))
    const bundle = await bundleOrThrow(file)
    const sandbox = openSandbox(1)
    const live = sandbox.openLiveRun(bundle)
    const path = join(createTempDir(), 'session.plan.json')
    for (let index = 0; index < 25; index++) {
      const shown = await playRandomSession(live, grader, Number(task) * 1000 + index, 8)
      writeFileSync(path, serializePlanFile({ task, plan: shown.plan }))
      const [replayed] = await runBundle(sandbox, bundle, [(await readPlanFile(path)).plan])
      expect(JSON.stringify(replayed)).toBe(JSON.stringify(shown))
      if (index === 0)
        expect((await createCluster({ file, plan: path })).trace).toEqual(
          shown.events.map((event) => ({ ...event, at: Math.max(0, event.at) })),
        )
    }
  },
)

/** Drives a live run with random actions, traffic and rewinds, and returns the last trace that it showed. */
async function playRandomSession(run: LiveRun, grader: Grader, seed: number, steps: number): Promise<Trace> {
  const rng = createRng(seed, 'session')
  let plan = createPlaygroundPlan(grader, { nodes: 3, seed })
  let shown = await run.runTo(plan)
  for (let step = 0; step < steps; step++) {
    plan = takeRandomStep(rng, grader, plan, shown)
    plan = advanceWithTraffic(grader, plan, Math.floor(rng() * 300), pickRandom(rng, [0, 10, 10, 25]))
    shown = await run.runTo(plan)
  }
  return shown
}

function takeRandomStep(rng: Rng, grader: Grader, plan: Plan, shown: Trace): Plan {
  const node = pickRandom(rng, plan.nodes)
  const { nodeStates, partitions } = getActiveFaults(plan, plan.until)
  const state = nodeStates[node]
  const [inFlight] = listInFlight(shown, plan.until)
  const rewind = () => truncatePlan(plan, plan.until * (0.5 + rng() / 2))
  const steps: (() => Plan)[] = [
    rewind,
    rewind,
    () => sendRequest(grader, plan, node, listRequests(grader, plan, node)[0] as Body),
    () => applyAction(plan, { kind: 'partition', from: [node], isOneWay: rng() < 0.5 }),
    () => applyAction(plan, { kind: 'heal', ...(partitions[0] && { name: partitions[0].name }) }),
    () => applyAction(plan, { kind: state === 'crashed' ? 'restart' : 'crash', node }),
    () =>
      applyAction(plan, {
        kind: state === 'running' ? 'pause' : state === 'paused' ? 'resume' : 'restart',
        node,
      }),
    () => applyAction(plan, { kind: 'clock-step', node, stepMs: pickRandom(rng, [-500, 500]) }),
    () => applyAction(plan, { kind: 'loss', probability: pickRandom(rng, [0, 0.3]) }),
    () => applyAction(plan, { kind: 'latency', latency: { kind: 'uniform', min: 5, max: 250 } }),
    ...(['drop-message', 'duplicate-message'] as const).map(
      (kind) => () => (inFlight ? applyAction(plan, { kind, message: inFlight.message }) : plan),
    ),
  ]
  return pickRandom(rng, steps)()
}
