import type { ScriptStep } from '#checks'
import { edgeCaseValues as awkward } from '#scenarios'

/** Nobody is blocked, and nothing was ever dropped: there is nobody to talk to. */
const blocksNobody: ScriptStep = {
  request: { type: 'partition_status' },
  expect: { type: 'partition_status_ok', blocked: [], is_partitioned: false, messages_dropped: 0 },
}

function partition(...blocked: string[]): ScriptStep {
  return { request: { type: 'partition', blocked }, expect: { type: 'partition_ok' } }
}

const heal: ScriptStep = { request: { type: 'heal' }, expect: { type: 'heal_ok' } }

function broadcast(message: number | string): ScriptStep {
  return { request: { type: 'broadcast', message }, expect: { type: 'broadcast_ok' } }
}

function read(...messages: (number | string)[]): ScriptStep {
  return { request: { type: 'read' }, expect: { type: 'read_ok', messages } }
}

/** One node, alone in its cluster, is told whom to block. What it says of names that are nobody's is its own business. */
export const script: ScriptStep[] = [
  blocksNobody,
  read(),
  broadcast(1),
  partition('n3', 'n2'),
  // Cut off or not, a node serves its clients.
  broadcast('1'),
  read(1, '1'),
  // An empty list is a heal.
  partition(),
  blocksNobody,
  partition('n5'),
  ...awkward.filter((value) => value !== 1 && value !== '1').map(broadcast),
  read(...awkward),
  heal,
  blocksNobody,
  heal,
  blocksNobody,
  read(...awkward),
]
