import type { ReplySchemas, SetSpec, SetWorkload } from '#checks'
import { convergeWithinMs } from '#scenarios'
import type { Contract } from '#trace'

export const contract: Contract = { add: { element: 'value' }, remove: { element: 'value' }, read: {} }

export const replySchemas: ReplySchemas = {
  add: { type: 'add_ok', fields: {} },
  // `checkRemoveReplies` decides whether the error is justified.
  remove: { type: 'remove_ok', fields: {}, errors: [20] },
  read: { type: 'read_ok', fields: { elements: 'values' } },
}

export const workload: SetWorkload = {
  writeType: 'add',
  valueField: 'element',
  readType: 'read',
  valuesField: 'elements',
  removeType: 'remove',
}

/** Limits the size of late messages relative to early ones. The slack allows counters to gain a digit. */
export const growthLimit = { earlyUntil: 8000, lateFrom: 20_000, maxRatio: 1.5 }

export const setSpec: SetSpec = { workload, removeCancels: 'observed', convergeWithinMs }
