import type { Grader } from '../../lib/grading/grader/grader.ts'
import { listInFlight } from '../../lib/grading/playground/messages.ts'
import { advanceWithTraffic, listRequests, sendRequest } from '../../lib/grading/playground/requests.ts'
import { createPlaygroundPlan } from '../../lib/grading/playground/setup.ts'
import { applyAction, getActiveFaults, truncatePlan } from '../../lib/grading/scenarios/live-plan.ts'
import { pickRandom } from '../../lib/grading/scenarios/sampling.ts'
import type { LiveRun } from '../../lib/runtime/sandbox/live-run.ts'
import type { Body } from '../../lib/simulator/protocol/message.ts'
import { createRng, type Rng } from '../../lib/simulator/random.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'

/** Drives a live run with random actions, traffic and rewinds, and returns the last trace that it showed. */
export async function playRandomSession(
  run: LiveRun,
  grader: Grader,
  seed: number,
  steps: number,
): Promise<Trace> {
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
