import type { LwwDemo } from '../../../demos/lww/demo.ts'
import { buildRaceSteps, type RaceStep } from '../../../demos/lww/steps.ts'
import type { ConflictMode } from '../../../grading/checks/versions/versions.ts'
import { formatReplicaStates, formatVersions } from './format.ts'
import { describeRaceStep } from './steps.ts'

/** An event in the race and the resulting replica state under each strategy. */
export type LwwRow = { at: number; event: string } & { [mode in ConflictMode]: string }

/** The gossip steps before the clients read are collapsed into one row. */
export function buildLwwRows(demo: LwwDemo): LwwRow[] {
  return buildRaceSteps(demo).flatMap((step, index, steps) => buildRow(step, steps[index - 1]?.at ?? 0, demo))
}

function buildRow(step: RaceStep, previousAt: number, demo: LwwDemo): LwwRow[] {
  const { at, after } = step
  const { event } = describeRaceStep(step, demo)
  switch (step.kind) {
    case 'begin':
    case 'gossip':
    case 'end':
      return []
    case 'partition':
    case 'heal':
      return [{ at, event, lww: '', vv: '' }]
    case 'write':
      return [{ at, event, ...mapModes((mode) => formatReplica(step, step.write[mode].node, mode, demo)) }]
    case 'read':
      return [
        {
          at: previousAt,
          event: 'the replicas converge',
          ...mapModes((mode) => formatReplicaStates(after[mode], createFormatter(mode, demo))),
        },
      ]
    case 'resolve':
      return [{ at, event, lww: 'nothing to resolve', vv: formatReplica(step, step.write.node, 'vv', demo) }]
  }
}

function mapModes(format: (mode: ConflictMode) => string): { [mode in ConflictMode]: string } {
  return { lww: format('lww'), vv: format('vv') }
}

function formatReplica({ after }: RaceStep, node: string, mode: ConflictMode, demo: LwwDemo): string {
  return `${node}: ${createFormatter(mode, demo)(after[mode][node] ?? [])}`
}

/** Includes timestamps but not vectors, which are too wide for the table. */
function createFormatter(mode: ConflictMode, { outcomes }: LwwDemo): (names: string[]) => string {
  return (names) =>
    mode === 'vv' ? names.join(' | ') || 'nothing' : formatVersions(names, mode, outcomes.lww)
}
