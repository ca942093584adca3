import { Run } from '../../grading/checks/run.ts'
import type { ConflictMode } from '../../grading/checks/versions/versions.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { RaceConfig } from './config.ts'
import {
  buildLostWritePlan,
  countLostWrites,
  type LostWriteStats,
  lostWriteGrid,
  standardError,
} from './lost-writes.ts'
import { toLwwKvPlan } from './lww-kv.ts'
import { analyzeRace, type RaceOutcome } from './outcome.ts'
import { planRace } from './race.ts'

/** A store program. The `versions` protocol uses `vv_write`, and `values` uses plain `write`. */
export type DemoStore = { file: string; protocol: 'versions' | 'values'; isSubmission: boolean }

/** The same write race under last-writer-wins and under version vectors. */
export type LwwDemo = {
  config: RaceConfig
  stores: { [mode in ConflictMode]: DemoStore }
  outcomes: { [mode in ConflictMode]: RaceOutcome }
}

/** A store failed to build or to finish its run. */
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
  const plan = store.protocol === 'values' ? toLwwKvPlan(planned.plan) : planned.plan
  const [outcome] = await runStore(store, [plan], sandbox, (run) => analyzeRace(planned, run))
  if (outcome === undefined) throw new Error('The sandbox returned no trace')
  return outcome
}

/** Counts lost writes in both modes, over `seeds` runs per combination of client count and skew. */
export async function measureLostWrites(
  config: Pick<RaceConfig, 'replicas' | 'writes' | 'seed'>,
  seeds: number,
  store: DemoStore,
  sandbox: ProgramRunner,
): Promise<LostWriteStats[]> {
  const { replicas, writes, seed } = config
  const modes: ConflictMode[] = ['lww', 'vv']
  const trials = lostWriteGrid.flatMap((params) =>
    modes.flatMap((mode) =>
      Array.from({ length: seeds }, (_, index) => ({ params, mode, seed: seed + index })),
    ),
  )
  const plans = trials.map(({ params, mode, seed }) =>
    buildLostWritePlan(params, replicas, writes, seed, mode),
  )
  const runs = await runStore(store, plans, sandbox, countLostWrites)
  return lostWriteGrid.map((params) => {
    const runsFor = (mode: ConflictMode) =>
      runs.filter((_, index) => trials[index]?.params === params && trials[index].mode === mode)
    const totalLost = (mode: ConflictMode) => runsFor(mode).reduce((sum, { lost }) => sum + lost, 0)
    return {
      ...params,
      // Both modes get the same requests and acknowledge all of them.
      acknowledged: runsFor('lww').reduce((sum, { acknowledged }) => sum + acknowledged, 0),
      lost: { lww: totalLost('lww'), vv: totalLost('vv') },
      standardError: standardError(runsFor('lww').map(({ lost, acknowledged }) => lost / acknowledged)),
    }
  })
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
  let failure: RunEnd | undefined
  await sandbox.run(bundled.bundle, plans, (trace, index) => {
    if (trace.end.kind === 'finished') results[index] = analyze(new Run(trace))
    else failure ??= trace.end
  })
  if (failure !== undefined)
    throw new StoreFailedError(store, `the run ended early (${failure.kind} at ${failure.at} ms)`)
  return results
}
