import { Run } from '../../rules/checks/run.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { keyDoesNotExist } from '../../simulator/cluster/observer.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { findFinalCart, tallyItems } from './cart.ts'
import type { RaceConfig } from './config.ts'
import {
  buildLostWritePlan,
  type LostWriteParams,
  type LostWriteStats,
  summarizeLosses,
} from './lost-writes.ts'
import { toLwwKvPlan } from './lww-kv.ts'
import { analyzeRace, type RaceOutcome } from './outcome.ts'
import { planRace, raceTimeline } from './race.ts'

/** A store program. The `versions` protocol uses `vv_write`, and `values` uses plain `write`. */
export type DemoStore = { file: string; protocol: 'versions' | 'values'; isSubmission: boolean }

/** The same write race under last-writer-wins and under version vectors. */
export type LwwDemo = {
  config: RaceConfig
  stores: { [mode in ConflictMode]: DemoStore }
  outcomes: { [mode in ConflictMode]: RaceOutcome }
}

/** A store doesn't work well enough for its losses to be counted. */
export class StoreFailedError extends Error {
  readonly store: DemoStore
  constructor(store: DemoStore, message: string) {
    super(message)
    this.store = store
  }
}

/** Runs the race once per conflict mode. Throws StoreFailedError. */
export async function runRace(
  config: RaceConfig,
  stores: LwwDemo['stores'],
  sandbox: ProgramRunner,
): Promise<LwwDemo> {
  const outcomes = {
    lww: await runMode('lww', config, stores.lww, sandbox),
    vv: await runMode('vv', config, stores.vv, sandbox),
  }
  return { config, stores, outcomes }
}

async function runMode(
  mode: ConflictMode,
  config: RaceConfig,
  store: DemoStore,
  sandbox: ProgramRunner,
): Promise<RaceOutcome> {
  const planned = planRace(config, mode)
  const [outcome] = await runStore(store, [planned.plan], sandbox, (run) => analyzeRace(planned, run))
  if (outcome === undefined) throw new Error('The sandbox returned no trace')
  return outcome
}

/** Counts lost items in both modes, over `trials` runs for each entry of `grid`. Throws StoreFailedError. */
export async function measureLostWrites(
  { config, stores }: Pick<LwwDemo, 'config' | 'stores'>,
  grid: LostWriteParams[],
  trials: number,
  sandbox: ProgramRunner,
  onMeasured?: (stats: LostWriteStats) => void,
): Promise<LostWriteStats[]> {
  // Different values of `seed` share no runs.
  const seeds = Array.from({ length: trials }, (_, index) => config.seed * trials + index)
  const tally = (params: LostWriteParams, mode: ConflictMode) => {
    const store = stores[mode]
    // A learner's store may need all the time that its task allows.
    const settleMs = store.isSubmission ? raceTimeline.settledAt - raceTimeline.healAt : undefined
    const plans = seeds.map((seed) => buildLostWritePlan(params, seed, mode, settleMs))
    return runStore(store, plans, sandbox, tallyItems)
  }
  const stats: LostWriteStats[] = []
  for (const params of grid) {
    const measured = summarizeLosses(params, {
      lww: await tally(params, 'lww'),
      vv: await tally(params, 'vv'),
    })
    onMeasured?.(measured)
    stats.push(measured)
  }
  return stats
}

async function runStore<Result>(
  store: DemoStore,
  plans: Plan[],
  sandbox: ProgramRunner,
  analyze: (run: Run) => Result,
): Promise<Result[]> {
  const bundled = await bundleProgram(store.file)
  if (bundled.kind === 'build-error')
    throw new StoreFailedError(store, `it does not build: ${bundled.error.message}`)
  const results: Result[] = []
  let failure: string | undefined
  const adapted = store.protocol === 'values' ? plans.map(toLwwKvPlan) : plans
  await sandbox.run(bundled.bundle, adapted, (trace, index) => {
    const run = new Run(trace)
    failure ??= describeFailure(run)
    if (failure === undefined) results[index] = analyze(run)
  })
  if (failure !== undefined) throw new StoreFailedError(store, failure)
  return results
}

/** Counting such a run would blame the conflict rule for a bug, or credit a store that never replicates. */
function describeFailure(run: Run): string | undefined {
  const { end } = run.trace
  if (end.kind !== 'finished') return `the run ended early (${end.kind} at ${end.at} ms)`
  for (const { node, request, reply } of run.index.operations) {
    const isEmptyRead = reply?.body.code === keyDoesNotExist && !('value' in request)
    if (reply?.body.type !== `${request.type}_ok` && !isEmptyRead)
      return `${node} didn't reply to "${request.type}" with "${request.type}_ok"`
  }
  return findFinalCart(run) === undefined ? "its replicas didn't converge" : undefined
}
