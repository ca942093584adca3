import type { ReplySchemas, SetWorkload } from '#checks'
import type { Contract } from '#trace'

export const contract: Contract = { add: { element: 'value' }, remove: { element: 'value' }, read: {} }

export const answers: ReplySchemas = {
  add: { type: 'add_ok', fields: [] },
  // Whether there is anything to remove is judged by what the node showed.
  remove: { type: 'remove_ok', fields: [], errors: [20] },
  read: { type: 'read_ok', fields: ['elements'] },
}

export const workload: SetWorkload = {
  write: 'add',
  field: 'element',
  read: 'read',
  list: 'elements',
  remove: 'remove',
}

/** In the churn: how long messages may be at the end beside those of the beginning, in which every number has a digit less. */
export const growth = { earlyUntil: 8000, lateFrom: 20_000, atMost: 1.5 }
