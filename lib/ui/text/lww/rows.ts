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
  // Includes timestamps but not vectors, which are too wide for the table.
  const formats = {
    lww: (names: string[]) => formatVersions(names, 'lww', demo.outcomes.lww),
    vv: (names: string[]) => names.join(' | ') || 'nothing',
  }
  const formatReplica = (mode: ConflictMode, { node }: { node: string }) =>
    `${node}: ${formats[mode](after[mode][node] ?? [])}`
  const formatAll = (mode: ConflictMode) => formatReplicaStates(after[mode], formats[mode])
  switch (step.kind) {
    case 'begin':
    case 'gossip':
    case 'end':
      return []
    case 'partition':
    case 'heal':
      return [{ at, event, lww: '', vv: '' }]
    case 'write':
      return [
        { at, event, lww: formatReplica('lww', step.write.lww), vv: formatReplica('vv', step.write.vv) },
      ]
    case 'read':
      return [{ at: previousAt, event: 'the replicas converge', lww: formatAll('lww'), vv: formatAll('vv') }]
    case 'resolve':
      return [{ at, event, lww: 'nothing to resolve', vv: formatReplica('vv', step.write) }]
  }
}
