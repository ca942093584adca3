import { existsSync } from 'node:fs'
import { allTasks, loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Run } from '../../grading/checks/run.ts'
import type { Grader } from '../../grading/grader/grader.ts'
import type { PassedPrograms } from '../../grading/grader/lesson.ts'
import { loadGrader } from '../../grading/grader/load-grader.ts'
import { runProgram } from '../../grading/lesson/programs.ts'
import { broadcastObserver } from '../../grading/scenarios/broadcast.ts'
import { definePlans } from '../../grading/scenarios/define-plans.ts'
import { randomBroadcasts } from '../../grading/scenarios/periodic.ts'
import { gridTopology } from '../../grading/scenarios/topologies.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { createRng } from '../../simulator/random.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { measureBroadcast, measureDelivery } from './broadcast-metrics.ts'
import { createHalvesFault } from './halves.ts'

/** Times are in ms. Costs cover the first `costMs`, and a program has `repairMs` to recover from a fault. */
export const ownWorkload = {
  side: 4,
  values: 20,
  latencyMs: 10,
  costMs: 5000,
  loss: 0.2,
  partitionMs: 3000,
  repairMs: 15_000,
}

export type OwnComparison = { seed: number; rows: OwnProgramRow[] }

/** `result` is null if the program no longer builds, or didn't finish the run without faults. */
export type OwnProgramRow = { task: string; slug: string; result: OwnProgramResult | null }

export type OwnProgramResult = {
  messagesPerValue: number
  bytesPerValue: number
  /** The median time for a value to reach every node. Null if most values never did. */
  medianMs: number | null
  /** The fraction of (value, live node) pairs delivered by the end of each run. Null if the run didn't finish. */
  delivered: Record<'loss' | 'crash' | 'partition', number | null>
}

/** Runs the learner's program for each broadcast task that they've passed on one workload, with and without faults. */
export async function compareOwnPrograms(
  passed: PassedPrograms,
  sandbox: ProgramRunner,
  seed = 1,
): Promise<OwnComparison> {
  const rows = allTasks(loadTrack()).map(async (task) => {
    const file = passed.get(task.number)
    if (file === undefined) return []
    const grader = await loadGrader(findPackageRoot(), task)
    if (!('broadcast' in grader.contract)) return []
    const result = existsSync(file) ? await measureProgram(file, buildPlan(grader, seed), sandbox) : null
    return [{ task: task.number, slug: task.slug, result }]
  })
  return { seed, rows: (await Promise.all(rows)).flat() }
}

const topology = gridTopology(ownWorkload.side)
const nodes = Object.keys(topology)
const writes = { count: ownWorkload.values, from: 100, everyMs: 100 }

function buildPlan({ contract }: Grader, seed: number): Plan {
  const plan = definePlans({
    contract,
    observe: broadcastObserver,
    ...('topology' in contract && { topology }),
  })
  const requests = randomBroadcasts(createRng(seed, 'mine'), nodes, writes)
  const latency = { kind: 'constant', ms: ownWorkload.latencyMs } as const
  return { scenario: 'mine', seed, ...plan({ nodes, requests, latency, until: ownWorkload.costMs }) }
}

async function measureProgram(
  file: string,
  plan: Plan,
  sandbox: ProgramRunner,
): Promise<OwnProgramResult | null> {
  const bundled = await bundleProgram(file)
  const run = async (changes: Partial<Plan>) => {
    const result = await runProgram(bundled, { ...plan, ...changes }, sandbox)
    return result?.trace.end.kind === 'finished' && result.replicas.stored.size > 0 ? result : undefined
  }
  const faultFree = await run({})
  if (faultFree === undefined) return null
  const { loss, partitionMs, repairMs } = ownWorkload
  const deliverWith = async (changes: Partial<Plan>) => {
    const result = await run({ ...changes, until: partitionMs + repairMs })
    return result === undefined ? null : measureDelivery(result)
  }
  const { messagesPerValue, bytesPerValue, medianMs } = measureBroadcast(faultFree)
  return {
    messagesPerValue,
    bytesPerValue,
    medianMs,
    delivered: {
      loss: await deliverWith({ loss }),
      crash: await deliverWith({
        faults: [{ kind: 'crash', node: findBusiestNode(faultFree), at: writes.from / 2 }],
      }),
      partition: await deliverWith({
        faults: [createHalvesFault(nodes, { from: writes.from / 2, to: partitionMs })],
      }),
    },
  }
}

/** A fixed choice could be a leaf of the learner's tree, which any design survives. */
function findBusiestNode(run: Run): string {
  const countSent = (from: string) => run.messages({ from }).length
  return nodes.reduce((busiest, node) => (countSent(node) > countSent(busiest) ? node : busiest))
}
