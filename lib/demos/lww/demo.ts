import type { Run } from '../../grading/checks/run.ts'
import type { ConflictMode } from '../../grading/checks/versions/versions.ts'
import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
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

/** A store to run: its file, and whether it speaks of versions (`vv_write`) or of one value alone (`write`). */
export type DemoStore = { file: string; protocol: 'versions' | 'values'; isSubmission: boolean }

/** The same race under both rules. */
export type LwwDemo = {
  config: RaceConfig
  stores: { [mode in ConflictMode]: DemoStore }
  outcomes: { [mode in ConflictMode]: RaceOutcome }
}

/** A store that did not come to the end of the race, and why. */
export class StoreFailedError extends Error {
  readonly store: DemoStore
  constructor(store: DemoStore, why: string) {
    super(why)
    this.store = store
  }
}

/** Runs the race once for each rule. Throws StoreFailedError. */
export async function runRace(
  setting: RaceConfig,
  stores: LwwDemo['stores'],
  sandbox: ProgramRunner,
): Promise<LwwDemo> {
  const outcomes = {
    lww: await raceIn('lww', setting, stores.lww, sandbox),
    vv: await raceIn('vv', setting, stores.vv, sandbox),
  }
  return { config: setting, stores, outcomes }
}

async function raceIn(
  mode: ConflictMode,
  setting: RaceConfig,
  store: DemoStore,
  sandbox: ProgramRunner,
): Promise<RaceOutcome> {
  const planned = planRace(setting, mode)
  const plan = store.protocol === 'values' ? toLwwKvPlan(planned.plan) : planned.plan
  const [run] = await runsOf(store, [plan], sandbox)
  if (run === undefined) throw new Error('A run was ordered and none came')
  return analyzeRace(planned, run)
}

/** How many writes are lost under both rules, over `seeds` runs for each number of clients and each skew. */
export async function measureLostWrites(
  setting: Pick<RaceConfig, 'replicas' | 'writes' | 'seed'>,
  seeds: number,
  store: DemoStore,
  sandbox: ProgramRunner,
): Promise<LostWriteStats[]> {
  const { replicas, writes, seed } = setting
  const modes: ConflictMode[] = ['lww', 'vv']
  const wanted = lostWriteGrid.flatMap((cell) =>
    modes.flatMap((mode) =>
      Array.from({ length: seeds }, (_, index) => ({ cell, mode, seed: seed + index })),
    ),
  )
  const plans = wanted.map(({ cell, mode, seed: its }) =>
    buildLostWritePlan(cell, replicas, writes, its, mode),
  )
  const runs = await runsOf(store, plans, sandbox, countLostWrites)
  return lostWriteGrid.map((cell) => {
    const of = (mode: ConflictMode) =>
      runs.filter((_, index) => wanted[index]?.cell === cell && wanted[index].mode === mode)
    const lostIn = (mode: ConflictMode) => of(mode).reduce((sum, { lost }) => sum + lost, 0)
    return {
      ...cell,
      // Both rules get the same requests, and all are acknowledged.
      acknowledged: of('lww').reduce((sum, { acknowledged }) => sum + acknowledged, 0),
      lost: { lww: lostIn('lww'), vv: lostIn('vv') },
      standardError: standardError(of('lww').map(({ lost, acknowledged }) => lost / acknowledged)),
    }
  })
}

async function runsOf(store: DemoStore, plans: Plan[], sandbox: ProgramRunner): Promise<Run[]>
async function runsOf<Shown>(
  store: DemoStore,
  plans: Plan[],
  sandbox: ProgramRunner,
  show: (run: Run) => Shown,
): Promise<Shown[]>
async function runsOf(
  store: DemoStore,
  plans: Plan[],
  sandbox: ProgramRunner,
  show = (run: Run): unknown => run,
) {
  const bundle = await bundleOf(store)
  const shown: unknown[] = []
  let broke: RunEnd | undefined
  await sandbox.run(bundle, plans, (trace, index) => {
    if (trace.end.kind === 'finished') shown[index] = show({ trace, index: indexTrace(trace) })
    else broke ??= trace.end
  })
  if (broke !== undefined)
    throw new StoreFailedError(
      store,
      `it did not come to the end of a race (${broke.kind} at ${broke.at} ms)`,
    )
  return shown
}

async function bundleOf(store: DemoStore): Promise<Bundle> {
  const bundled = await bundleProgram(store.file)
  if (bundled.kind === 'build-error')
    throw new StoreFailedError(store, `it does not build: ${bundled.problem.message}`)
  return bundled.bundle
}
