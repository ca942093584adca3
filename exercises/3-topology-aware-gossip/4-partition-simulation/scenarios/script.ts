import type { ScriptStep } from '#checks'
import { broadcastStep, edgeCaseValues, readStep } from '#scenarios'

const expectUnblocked: ScriptStep = {
  request: { type: 'partition_status' },
  expect: { type: 'partition_status_ok', blocked: [], is_partitioned: false, messages_dropped: 0 },
}

function partition(...blocked: string[]): ScriptStep {
  return { request: { type: 'partition', blocked }, expect: { type: 'partition_ok' } }
}

const heal: ScriptStep = { request: { type: 'heal' }, expect: { type: 'heal_ok' } }

/** Runs on a single node. Status is checked only with an empty blocklist, since reporting unknown IDs is unspecified. */
export const script: ScriptStep[] = [
  expectUnblocked,
  readStep([]),
  broadcastStep(1),
  partition('n3', 'n2'),
  // A partitioned node must still serve clients.
  broadcastStep('1'),
  readStep([1, '1']),
  // An empty list is a heal.
  partition(),
  expectUnblocked,
  partition('n5'),
  ...edgeCaseValues.filter((value) => value !== 1 && value !== '1').map(broadcastStep),
  readStep(edgeCaseValues),
  heal,
  expectUnblocked,
  heal,
  expectUnblocked,
  readStep(edgeCaseValues),
]
