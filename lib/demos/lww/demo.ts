import { memoize } from 'es-toolkit/function'
import { Run } from '../../rules/checks/run.ts'
import type { ConflictMode } from '../../rules/checks/store/versions.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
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
  const built = await buildStores(stores)
  const outcomes = await mapModes((mode) => runMode(mode, config, built[mode], sandbox))
  return { config, stores, outcomes }
}

/** Works on both modes at once. If both fail, it throws the error of `lww`, whichever came first. */
async function mapModes<Result>(
  work: (mode: ConflictMode) => Promise<Result>,
): Promise<{ [mode in ConflictMode]: Result }> {
  const lww = work('lww')
  const vv = work('vv')
  await Promise.allSettled([lww, vv])
  return { lww: await lww, vv: await vv }
}

type BuiltStore = { store: DemoStore; bundle: Bundle }

function buildStores(stores: LwwDemo['stores']): Promise<{ [mode in ConflictMode]: BuiltStore }> {
  // One store may serve both modes.
  const build = memoize(async (store: DemoStore): Promise<BuiltStore> => {
    const bundled = await bundleProgram(store.file)
    if (bundled.kind === 'built') return { store, bundle: bundled.bundle }
    throw new StoreFailedError(store, `it does not build: ${bundled.error.message}`)
  })
  return mapModes((mode) => build(stores[mode]))
}

async function runMode(
  mode: ConflictMode,
  config: RaceConfig,
  store: BuiltStore,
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
  const built = await buildStores(stores)
  const tally = (params: LostWriteParams, mode: ConflictMode) => {
    // A learner's store may need all the time that its task allows.
    const settleMs = stores[mode].isSubmission ? raceTimeline.settledAt - raceTimeline.healAt : undefined
    const plans = seeds.map((seed) => buildLostWritePlan(params, seed, mode, settleMs))
    return runStore(built[mode], plans, sandbox, tallyItems)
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
  { store, bundle }: BuiltStore,
  plans: Plan[],
  sandbox: ProgramRunner,
  analyze: (run: Run) => Result,
): Promise<Result[]> {
  const results: Result[] = []
  let failure: string | undefined
  const adapted = store.protocol === 'values' ? plans.map(toLwwKvPlan) : plans
  await sandbox.run(bundle, adapted, (trace, index) => {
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
