import { solutionFile } from '../../course/track/solutions.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import { defaultCaps, type Fault, type Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { isHeavyTraffic } from '../checks/network/storms.ts'
import { Run } from '../checks/run.ts'
import { evaluateRun, getRunSize, hasFailed } from '../evaluate/evaluate.ts'
import type { GradingContext } from '../grader/restrict-grader.ts'
import { runBundle, runPlans } from '../grader/run-plans.ts'
import { nodeReduction } from '../shrink/plan-reductions.ts'

/** A run of this size takes about ten seconds and 400 MB. A plan's own caps are lower, to stop storms early. */
export const maxCaps = { messages: 300_000, events: 1_500_000, bytes: 100_000_000, logFlood: 1_500_000 }

/**
 * Reruns a plan that heavy traffic stopped, so that its correctness can still be judged: with higher caps, and then
 * with ever fewer nodes. Returns undefined if even the smallest cluster doesn't finish.
 */
export async function finishHeavyRun(
  context: GradingContext,
  program: Bundle,
  stopped: Run,
): Promise<Trace | undefined> {
  const caps = { ...defaultCaps, ...stopped.plan.caps }
  for (const cap of Object.keys(maxCaps) as (keyof typeof maxCaps)[])
    caps[cap] = Math.max(caps[cap], maxCaps[cap])
  let plan: Plan | undefined = { ...stopped.plan, caps }
  // Timers keep sending at the same rate, so an attempt that can't fit isn't worth making.
  const timed = stopped.forwards().filter((sent) => stopped.triggerOf(sent).kind === 'timer')
  const timedPerLink = (timed.length * plan.until) / (stopped.endsAt + 1) / plan.nodes.length ** 2
  while (plan !== undefined) {
    if (timedPerLink * plan.nodes.length ** 2 < caps.messages) {
      const [trace] = (await runBundle(context.sandbox, program, [plan])) as [Trace]
      // The larger trace may be what used up the memory.
      if (trace.end.kind !== 'out-of-memory' && !isHeavyTraffic(new Run(trace))) return trace
    }
    plan = await halveCluster(context, { shrunkFrom: getRunSize(stopped), ...plan })
  }
  return undefined
}

/** Each remaining node takes over the requests and faults of two. The reference solution must pass the result. */
async function halveCluster(
  { task, grader, sandbox }: GradingContext,
  plan: Plan,
): Promise<Plan | undefined> {
  const { nodes } = plan
  if (nodes.length <= 3) return undefined
  const merge = (node: string) => nodes[nodes.indexOf(node) >> 1] ?? node
  const mergeSide = (side: string[]) => side.filter((node) => nodes.indexOf(node) % 2 === 0).map(merge)
  const faults = plan.faults.map((fault): Fault => {
    if (fault.kind !== 'partition') return 'node' in fault ? { ...fault, node: merge(fault.node) } : fault
    return {
      ...fault,
      links: fault.links.map(({ from, to }) => ({ from: mergeSide(from), to: mergeSide(to) })),
    }
  })
  const operations = plan.operations.map((request) => ({ ...request, node: merge(request.node) }))
  const [smaller] = nodeReduction.keep({ ...plan, faults, operations }, (index) => index < nodes.length / 2)
  if (smaller === undefined) return undefined
  const passes = (run: Run) => !hasFailed(evaluateRun(grader, run))
  const [isPassable] = await runPlans(solutionFile(task), [smaller], sandbox, passes)
  return isPassable ? smaller : undefined
}
