import { replicaSchedules } from '../../../shared-schedules.ts'
import { contract } from '../bounds.ts'
import { addRequest, removeRequest } from './histories.ts'

/** Uses a single element, because updates to different elements don't conflict. */
export const schedules = replicaSchedules(contract, [
  addRequest('x'),
  removeRequest('x'),
  addRequest('x'),
  removeRequest('x'),
])
