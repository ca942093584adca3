import type { NetworkView } from '../cluster/network-view.ts'
import { buildCounterModel } from './counter-table.ts'
import { buildMemberModel } from './member-table.ts'
import { buildStoreModel } from './store-table.ts'
import type { PropagationModel, TableCursor } from './table-model.ts'
import { buildValueModel } from './value-table.ts'

/** Each kind of table computes its own cells, headline (`summary`) and history. */
export function buildPropagationModel(network: NetworkView, cursor: TableCursor): PropagationModel {
  const { chart, observe } = network.trace.plan
  if (chart?.kind === 'members') return buildMemberModel(network, cursor)
  if (!observe || !('keys' in observe)) return buildValueModel(network, cursor)
  return observe.isSingle ? buildCounterModel(network, cursor) : buildStoreModel(network, cursor)
}
