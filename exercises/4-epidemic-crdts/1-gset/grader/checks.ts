import { format, type Run } from '#checks'
import { convergeWithinMs, type ReplySchemas } from '#scenarios'
import { checkSetReads, type MergeLawsSpec, type SetWorkload } from '#sets'
import { type Contract, type Value, valueKey } from '#trace'
import { baseWorkload } from '../../../shared/sets.ts'

export const contract: Contract = { add: { element: 'value' }, merge: { elements: 'values' }, read: {} }

export const replySchemas: ReplySchemas = {
  add: { type: 'add_ok', fields: {} },
  merge: { type: 'merge_ok', fields: {} },
  read: { type: 'read_ok', fields: { elements: 'values' } },
}

export const workload: SetWorkload = {
  ...baseWorkload,
  merge: { writeType: 'merge', valuesField: 'elements' },
}

/** Adding an element and merging it count as the same update. */
export const laws: MergeLawsSpec = {
  splitUpdate({ type, element, elements }, reply) {
    if (reply.type !== `${type}_ok`) return undefined
    if (type === 'add') return [valueKey(element ?? null)]
    return type === 'merge' ? (elements as Value[]).map(valueKey) : undefined
  },
  formatUpdate: ({ type, element, elements }) => `${type} ${format.value(element ?? elements)}`,
}

/** The protocol check reports other problems with reads. */
export function* neverShrinks(run: Run) {
  const finding = checkSetReads(run, { workload, removeCancels: 'all', convergeWithinMs })
  if (finding.kind === 'fails' && finding.reason === 'value-disappeared') yield finding
}
