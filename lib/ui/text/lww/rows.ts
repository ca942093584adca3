import type { LwwDemo } from '../../../demos/lww/demo.ts'
import { buildRaceSteps, type RaceStep } from '../../../demos/lww/steps.ts'
import type { ConflictMode } from '../../../grading/checks/versions/versions.ts'
import { formatReplicaStates, formatVersions } from './format.ts'
import { describeRaceStep } from './steps.ts'

/** A moment of the race, and what one replica, or all, came to hold in it under either rule. */
export type LwwRow = { at: number; event: string } & { [mode in ConflictMode]: string }

/**
 * The race as a table: what happens is the same under both rules, what comes of it is not. All that replicas hear of
 * each other stands in the row of the last hearing before clients read.
 */
export function buildLwwRows(demo: LwwDemo): LwwRow[] {
  return buildRaceSteps(demo).flatMap((step, index, steps) => rowOf(step, steps[index - 1]?.at ?? 0, demo))
}

function rowOf(step: RaceStep, lastAt: number, demo: LwwDemo): LwwRow[] {
  const { at, after } = step
  const { event } = describeRaceStep(step, demo)
  switch (step.kind) {
    case 'begin':
    case 'hear':
    case 'end':
      return []
    case 'cut':
    case 'heal':
      return [{ at, event, lww: '', vv: '' }]
    case 'write':
      return [{ at, event, ...inBoth((mode) => heldAt(step, step.write[mode].node, mode, demo)) }]
    case 'read':
      return [
        {
          at: lastAt,
          event: heardAll,
          ...inBoth((mode) => formatReplicaStates(after[mode], short(mode, demo))),
        },
      ]
    case 'settle':
      return [{ at, event, lww: noSettling, vv: heldAt(step, step.write.node, 'vv', demo) }]
  }
}

function inBoth(say: (mode: ConflictMode) => string): { [mode in ConflictMode]: string } {
  return { lww: say('lww'), vv: say('vv') }
}

function heldAt({ after }: RaceStep, node: string, mode: ConflictMode, demo: LwwDemo): string {
  return `${node}: ${short(mode, demo)(after[mode][node] ?? [])}`
}

/** With dates, which decide all where the last writer wins; for vectors there is no room. */
function short(mode: ConflictMode, { outcomes }: LwwDemo): (names: string[]) => string {
  return (names) =>
    mode === 'vv' ? names.join(' | ') || 'nothing' : formatVersions(names, mode, outcomes.lww)
}

const heardAll = 'each replica has heard all'
const noSettling = 'nothing to settle'
