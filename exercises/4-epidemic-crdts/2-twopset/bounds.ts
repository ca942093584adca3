import type { ReplySchemas, SetSpec, SetWorkload } from '#checks'
import { convergeWithinMs } from '#scenarios'
import type { Contract } from '#trace'

export const contract: Contract = {
  add: { element: 'value' },
  remove: { element: 'value' },
  merge: { add_set: 'values', remove_set: 'values' },
  read: {},
}

export const replySchemas: ReplySchemas = {
  add: { type: 'add_ok', fields: {} },
  // `checkRemoveReplies` decides whether the error is justified.
  remove: { type: 'remove_ok', fields: {}, errors: [20] },
  merge: { type: 'merge_ok', fields: {} },
  read: { type: 'read_ok', fields: { elements: 'values' } },
}

export const workload: SetWorkload = {
  writeType: 'add',
  valueField: 'element',
  readType: 'read',
  valuesField: 'elements',
  merge: { writeType: 'merge', valuesField: 'add_set', tombstonesField: 'remove_set' },
  removeType: 'remove',
}

export const setSpec: SetSpec = { workload, removeCancels: 'all', convergeWithinMs }
