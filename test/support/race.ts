import { defaultRaceConfig, type RaceConfig } from '../../lib/demos/lww/config.ts'
import type { LwwDemo } from '../../lib/demos/lww/demo.ts'
import { analyzeRace, type RaceOutcome } from '../../lib/demos/lww/outcome.ts'
import { planRace } from '../../lib/demos/lww/race.ts'
import type { ConflictMode } from '../../lib/grading/checks/versions/versions.ts'
import store from '../../solutions/4-epidemic-crdts/4-lww-data-loss/solution.ts'
import type { ProgramMain } from './in-process-program.ts'
import { simulateProgram } from './run.ts'

/** The race of both rules on our own store, without a sandbox. */
export function runRaceInProcess(changes: Partial<RaceConfig> = {}): LwwDemo {
  const setting = { ...defaultRaceConfig, ...changes }
  const outcome = (mode: ConflictMode): RaceOutcome => {
    const planned = planRace(setting, mode)
    return analyzeRace(planned, simulateProgram(store as ProgramMain, planned.plan))
  }
  const ours = { file: 'solution.ts', protocol: 'versions' as const, isSubmission: false }
  return {
    config: setting,
    stores: { lww: ours, vv: ours },
    outcomes: { lww: outcome('lww'), vv: outcome('vv') },
  }
}
