import { loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { defaultRaceConfig, type RaceConfig } from '../../demos/lww/config.ts'
import { type LwwDemo, measureLostWrites, runRace, StoreFailedError } from '../../demos/lww/demo.ts'
import type { LostWriteStats } from '../../demos/lww/lost-writes.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderLossRates, renderLwwDemo } from '../../ui/text/lww/lww-text.ts'
import type { Invocation } from '../command.ts'
import { requireLearner } from '../learner.ts'
import { getLearnerStores, getReferenceStore, lwwTask, versionVectorTask } from '../lww-stores.ts'
import { openSandbox } from '../open-sandbox.ts'
import type { CliOptions } from '../options.ts'

/** Runs for each number of clients and each skew, unless more are asked for: their shares are within a few percent then. */
const usualTrials = 10
/** Over which the losses are counted: one more than two, so that some replicas hear of a write at second hand. */
const lossReplicas = 3
const lossWrites = 4

export async function run({ options, context }: Invocation): Promise<number> {
  const { trials = usualTrials, json = false, mine = false } = options
  const setting = settingOf(options)
  const sandbox = openSandbox(context)
  const track = loadTrack(findPackageRoot())
  const model = getReferenceStore(track)
  const stores = mine ? getLearnerStores(track, model, requireLearner(context)) : { lww: model, vv: model }
  try {
    const demo = await runRace(setting, stores, sandbox)
    context.signal.throwIfAborted()
    if (!json) context.print(...renderLwwDemo(demo, context.style), '')
    const often = await measureLostWrites(
      { replicas: lossReplicas, writes: lossWrites, seed: setting.seed },
      trials,
      model,
      sandbox,
    )
    context.signal.throwIfAborted()
    if (json) context.print(JSON.stringify(jsonDemo(demo, often, trials), null, 2))
    else context.print(...renderLossRates(often, trials, lossReplicas, context.style))
  } catch (error) {
    if (error instanceof StoreFailedError && error.store.isSubmission)
      throw new UserError('store-failed', failed(error))
    throw error
  }
  return 0
}

function settingOf({ clients, writes, replicas, skew, seed }: CliOptions): RaceConfig {
  return {
    clients: clients ?? defaultRaceConfig.clients,
    writes: writes ?? defaultRaceConfig.writes,
    replicas: replicas ?? defaultRaceConfig.replicas,
    skewMs: skew ?? defaultRaceConfig.skewMs,
    seed: seed ?? defaultRaceConfig.seed,
  }
}

/** What `--json` prints; times are simulated milliseconds. */
function jsonDemo({ config, stores, outcomes }: LwwDemo, often: LostWriteStats[], trials: number) {
  const { lww, vv } = outcomes
  return {
    ...config,
    files: { lww: stores.lww.file, vv: stores.vv.file },
    race: { lww, vv },
    losses: { trials, replicas: lossReplicas, writesPerClient: lossWrites, cells: often },
  }
}

const failed = ({ store, message }: StoreFailedError) =>
  `Your ${store.protocol === 'versions' ? versionVectorTask : lwwTask}, ${store.file}, cannot be shown: ${message}. \`npx workbench grade ${store.protocol === 'versions' ? versionVectorTask : lwwTask}\` says more.`
