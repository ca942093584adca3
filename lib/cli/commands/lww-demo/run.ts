import { isGoFile } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { requireLearner } from '../../../course/workspace/learner.ts'
import { defaultRaceConfig, type RaceConfig } from '../../../demos/lww/config.ts'
import { type LwwDemo, measureLostWrites, runRace, StoreFailedError } from '../../../demos/lww/demo.ts'
import { type LostWriteStats, lossWorkload, lostWriteGrid } from '../../../demos/lww/lost-writes.ts'
import { getLearnerStores, getReferenceStore, lwwTask, versionVectorTask } from '../../../demos/lww/stores.ts'
import {
  renderLossHeading,
  renderLossRow,
  renderLwwDemo,
  renderSamplingError,
} from '../../../render/lww/lww-text.ts'
import { createProgressLog } from '../../printing/progress-log.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { LwwDemoInvocation } from './command.ts'

/** Runs per bar of the chart. Two standard errors are then about 3 points, beside a trend of 55. */
const defaultTrials = 100
/** A Go store takes far longer to simulate. The error grows to about 8 points, which still shows the trend. */
const defaultGoTrials = 10

export async function run({ options, context }: LwwDemoInvocation): Promise<number> {
  const { json = false, mine = false } = options
  const config = parseRaceConfig(options)
  const sandbox = openSandbox(context)
  const track = loadTrack()
  const reference = getReferenceStore(track)
  const stores = mine
    ? getLearnerStores(track, reference, requireLearner(context))
    : { lww: reference, vv: reference }
  const hasGoStore = Object.values(stores).some(({ file }) => isGoFile(file))
  const { trials = hasGoStore ? defaultGoTrials : defaultTrials } = options
  const progress = createProgressLog(context, 'measuring')
  progress.show({ status: 'Running the race' })
  try {
    const demo = await runRace(config, stores, sandbox)
    context.signal.throwIfAborted()
    if (!json)
      context.print(...renderLwwDemo(demo, context.style), '', ...renderLossHeading(demo, context.style))
    const grid = lostWriteGrid.filter(({ skewMs }) => json || skewMs === 0)
    const showProgress = (done: number): void =>
      progress.show({ status: `${done} of ${grid.length} settings done. Fewer --trials would be faster` })
    let measured = 0
    showProgress(measured)
    const lossStats = await measureLostWrites(demo, grid, trials, sandbox, (stats) => {
      context.signal.throwIfAborted()
      showProgress(++measured)
      if (!json) context.print(...renderLossRow(stats, context.style))
    })
    if (json) context.printJson(toJson(demo, lossStats, trials))
    else context.print(...renderSamplingError(lossStats, trials, context.style))
  } catch (error) {
    if (!(error instanceof StoreFailedError && error.store.isSubmission)) throw error
    const task = error.store.protocol === 'versions' ? versionVectorTask : lwwTask
    throw new UserError(
      'store-failed',
      `Can't run the demo on ${error.store.file}: ${error.message}. For details: npx workbench grade ${task}`,
    )
  } finally {
    progress.clear()
  }
  return 0
}

function parseRaceConfig(options: LwwDemoInvocation['options']): RaceConfig {
  const { clients, writes, replicas, skew, seed } = options
  return {
    clients: clients ?? defaultRaceConfig.clients,
    writes: writes ?? defaultRaceConfig.writes,
    replicas: replicas ?? defaultRaceConfig.replicas,
    skewMs: skew ?? defaultRaceConfig.skewMs,
    seed: seed ?? defaultRaceConfig.seed,
  }
}

/** Times are in simulated milliseconds. */
function toJson({ config, stores, outcomes }: LwwDemo, lossStats: LostWriteStats[], trials: number) {
  const { lww, vv } = outcomes
  const { replicas, writesPerClient } = lossWorkload
  return {
    ...config,
    files: { lww: stores.lww.file, vv: stores.vv.file },
    race: { lww, vv },
    losses: { trials, replicas, writesPerClient, cells: lossStats },
  }
}
